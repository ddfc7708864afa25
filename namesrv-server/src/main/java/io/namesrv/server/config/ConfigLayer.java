package io.namesrv.server.config;

import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The unparsed values of one source of settings, or of several merged sources. Immutable. */
record ConfigLayer(Map<String, RawValue> values) {
    /** An unparsed value with its source. */
    record RawValue(String text, ConfigSource source) {}

    static final String HOME_PROPERTY = "rocketmq.home.dir";
    static final String HOME_VARIABLE = "ROCKETMQ_HOME";

    static final ConfigLayer EMPTY = new ConfigLayer(Map.of());

    ConfigLayer {
        values = Collections.unmodifiableMap(new HashMap<>(values));
    }

    static ConfigLayer of(ConfigKey<?> key, String text, ConfigSource source) {
        return new ConfigLayer(Map.of(key.name(), new RawValue(text, source)));
    }

    /** Returns the values of a file. Unknown keys are omitted. If a key occurs more than once, the last value counts. */
    static ConfigLayer ofFile(List<PropertiesEditor.Entry> entries, ConfigSource file) {
        Map<String, RawValue> values = new HashMap<>();
        for (PropertiesEditor.Entry entry : entries) {
            if (ConfigKeys.find(entry.key()).isPresent()) {
                values.put(entry.key(), new RawValue(entry.value(), file.atLine(entry.lineNumber())));
            }
        }
        for (ConfigKey<?> key : ConfigKeys.ALL) {
            RawValue value = values.get(key.name());
            if (value != null && key.isUnset(value.text())) {
                values.remove(key.name());
            }
        }
        return new ConfigLayer(values);
    }

    static ConfigLayer ofSystemProperties(Map<String, String> properties) {
        Map<String, RawValue> values = new HashMap<>();
        for (ConfigKey<?> key : ConfigKeys.ALL) {
            find(properties, ConfigSource.PROPERTY_PREFIX + key.name(), key, ConfigSource.Kind.SYSTEM_PROPERTY)
                    .ifPresent(found -> values.put(key.name(), found));
        }
        return new ConfigLayer(values);
    }

    static ConfigLayer ofEnvironment(Map<String, String> environment) {
        Map<String, RawValue> values = new HashMap<>();
        for (ConfigKey<?> key : ConfigKeys.ALL) {
            find(environment, key.environmentName(), key, ConfigSource.Kind.ENVIRONMENT)
                    .ifPresent(found -> values.put(key.name(), found));
        }
        return new ConfigLayer(values);
    }

    /**
     * Returns the defaults of all settings. The system properties of Apache's NameServer, the environment variable
     * {@code ROCKETMQ_HOME} and the variables {@code NAMESRV_DEFAULT_*} can override the declared defaults.
     */
    static ConfigLayer defaults(Map<String, String> properties, Map<String, String> environment) {
        Map<String, RawValue> values = new HashMap<>();
        for (ConfigKey<?> key : ConfigKeys.ALL) {
            String variable = key.equals(ConfigKeys.ROCKETMQ_HOME) ? HOME_VARIABLE : key.defaultVariable();
            values.put(
                    key.name(),
                    key.defaultProperty()
                            .flatMap(name -> find(properties, name, key, ConfigSource.Kind.SYSTEM_PROPERTY))
                            .or(() -> find(environment, variable, key, ConfigSource.Kind.ENVIRONMENT))
                            .orElse(new RawValue(key.defaultText(), ConfigSource.DEFAULT)));
        }
        return new ConfigLayer(values);
    }

    private static Optional<RawValue> find(
            Map<String, String> texts, String name, ConfigKey<?> key, ConfigSource.Kind kind) {
        return Optional.ofNullable(texts.get(name))
                .filter(text -> !key.isUnset(text))
                .map(text -> new RawValue(text, new ConfigSource(kind, name)));
    }

    /** Merges the layers into one. If several layers contain the same key, the first of them has priority. */
    static ConfigLayer merge(ConfigLayer... layers) {
        Map<String, RawValue> values = new HashMap<>();
        for (ConfigLayer layer : List.of(layers)) {
            layer.values.forEach(values::putIfAbsent);
        }
        return new ConfigLayer(values);
    }

    /** Returns a copy of this layer that contains only the keys in {@code names}. */
    ConfigLayer retainKeys(Set<String> names) {
        Map<String, RawValue> retained = new HashMap<>(values);
        retained.keySet().retainAll(names);
        return new ConfigLayer(retained);
    }

    Optional<RawValue> find(ConfigKey<?> key) {
        return Optional.ofNullable(values.get(key.name()));
    }
}
