package io.namesrv.embedded.logging;

import io.namesrv.server.logging.LoggingBackend;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.helpers.NOPLogger;

/** Forwards each call of a relocated logger to the application's logger of the same name. Markers are not supported. */
final class ForwardingLogger implements InvocationHandler {
    /** The method of the application's logger for each method of the relocated logger. */
    private static final Map<Method, Method> TARGET_METHODS = new ConcurrentHashMap<>();

    private final Class<?> targetType;
    private final Object target;

    private ForwardingLogger(Class<?> targetType, Object target) {
        this.targetType = targetType;
        this.target = target;
    }

    /** Returns a forwarding logger, or a logger that discards all messages if the application has no SLF4J. */
    static Logger of(String name) {
        try {
            Method getLogger = Class.forName(LoggingBackend.FACTORY_CLASS).getMethod("getLogger", String.class);
            ForwardingLogger handler = new ForwardingLogger(getLogger.getReturnType(), getLogger.invoke(null, name));
            return (Logger)
                    Proxy.newProxyInstance(Logger.class.getClassLoader(), new Class<?>[] {Logger.class}, handler);
        } catch (ClassNotFoundException e) {
            return NOPLogger.NOP_LOGGER;
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot create the logger " + name, e);
        }
    }

    @Override
    public @Nullable Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
        if (method.isDefault()) {
            // SLF4J 1.7 lacks these methods. They call the other methods of the proxy.
            return InvocationHandler.invokeDefault(proxy, method, arguments);
        }
        Method targetMethod = TARGET_METHODS.get(method);
        if (targetMethod == null) {
            Class<?> type = method.getDeclaringClass() == Object.class ? Object.class : targetType;
            targetMethod = type.getMethod(method.getName(), method.getParameterTypes());
            TARGET_METHODS.put(method, targetMethod);
        }
        try {
            return targetMethod.invoke(target, arguments);
        } catch (InvocationTargetException e) {
            throw e.getCause();
        }
    }
}
