package io.namesrv.watch;

import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;

/** Accesses the parts of RocketMQ's client that are private, or not binary compatible between releases. */
final class Reflection {
    private Reflection() {}

    static Object call(Object target, String method) {
        return call(target, method, new Class<?>[0]);
    }

    static Object call(Object target, String method, Class<?>[] types, Object... arguments) {
        try {
            return target.getClass().getMethod(method, types).invoke(target, arguments);
        } catch (InvocationTargetException e) {
            throw new IllegalStateException(method + " failed", e);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("cannot call " + method, e);
        }
    }

    static Object read(Class<?> type, Object target, String name) {
        try {
            Field field = type.getDeclaredField(name);
            field.setAccessible(true);
            return field.get(target);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("cannot read " + name, e);
        }
    }
}
