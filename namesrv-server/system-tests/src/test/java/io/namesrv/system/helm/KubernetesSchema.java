package io.namesrv.system.helm;

import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import javax.lang.model.SourceVersion;

/**
 * Finds unknown fields, missing fields and wrong types in a Kubernetes object. The schemas are the model classes of the
 * official Java client, which are generated from the OpenAPI document of one Kubernetes release. The objects of the
 * Prometheus Operator are checked with Fabric8's model classes, which do not mark required fields.
 */
final class KubernetesSchema {
    private static final String MODELS = "io.kubernetes.client.openapi.models";
    private static final String OPERATOR_MODELS = "io.fabric8.openshift.api.model.monitoring.v1";

    private final List<String> violations = new ArrayList<>();

    private KubernetesSchema() {}

    static List<String> violations(Map<?, ?> object) throws ReflectiveOperationException {
        KubernetesSchema schema = new KubernetesSchema();
        String kind = (String) object.get("kind");
        String prefix =
                "monitoring.coreos.com/v1".equals(object.get("apiVersion")) ? OPERATOR_MODELS + "." : MODELS + ".V1";
        schema.check(kind, object, Class.forName(prefix + kind));
        return schema.violations;
    }

    private void check(String path, Object value, Type type) throws ReflectiveOperationException {
        Class<?> expected = (Class<?>) (type instanceof ParameterizedType generic ? generic.getRawType() : type);
        if (expected == List.class && value instanceof List<?> items) {
            for (Object item : items) {
                check(path + "[]", item, ((ParameterizedType) type).getActualTypeArguments()[0]);
            }
        } else if (expected == Map.class && value instanceof Map<?, ?> entries) {
            for (Object item : entries.values()) {
                check(path + ".*", item, ((ParameterizedType) type).getActualTypeArguments()[1]);
            }
        } else if (isModel(expected) && value instanceof Map<?, ?> fields) {
            checkFields(path, fields, expected);
        } else if (!isScalarOf(expected, value)) {
            violations.add(path + ": expected " + expected.getSimpleName());
        }
    }

    private void checkFields(String path, Map<?, ?> fields, Class<?> model) throws ReflectiveOperationException {
        for (Object name : requiredFields(model)) {
            if (!fields.containsKey(name)) {
                violations.add(path + "." + name + ": missing");
            }
        }
        for (Map.Entry<?, ?> field : fields.entrySet()) {
            String name = (String) field.getKey();
            try {
                check(
                        path + "." + name,
                        field.getValue(),
                        model.getDeclaredField(SourceVersion.isKeyword(name) ? "_" + name : name)
                                .getGenericType());
            } catch (NoSuchFieldException e) {
                violations.add(path + "." + name + ": unknown");
            }
        }
    }

    private static boolean isModel(Class<?> type) {
        return type.getPackageName().equals(MODELS) || type.getPackageName().startsWith("io.fabric8.");
    }

    private static Set<?> requiredFields(Class<?> model) throws ReflectiveOperationException {
        return model.getPackageName().equals(MODELS)
                ? (Set<?>) model.getField("openapiRequiredFields").get(null)
                : Set.of();
    }

    private static boolean isScalarOf(Class<?> expected, Object value) {
        return switch (expected.getSimpleName()) {
            case "IntOrString", "Quantity" -> value instanceof Integer || value instanceof String;
            case "Long" -> value instanceof Integer || value instanceof Long;
            default -> expected.isInstance(value);
        };
    }
}
