package io.minikafka.common.config;

import java.lang.reflect.InvocationTargetException;

/** Loads classes that settings name, for example serializers and partitioners. */
public final class Plugin {
    private Plugin() {}

    /**
     * Loads a class with the thread's context class loader, or else with our own.
     *
     * @throws ConfigException naming the setting and the class
     */
    public static Class<?> load(String key, String className) {
        ClassLoader context = Thread.currentThread().getContextClassLoader();
        ClassLoader own = Plugin.class.getClassLoader();
        try {
            return Class.forName(className, true, context == null ? own : context);
        } catch (ClassNotFoundException | LinkageError e) {
            try {
                return Class.forName(className, true, own);
            } catch (ClassNotFoundException | LinkageError second) {
                throw new ConfigException(key + " names " + className + ", which cannot be loaded: " + second, second);
            }
        }
    }

    /**
     * Creates an instance with the public constructor without arguments.
     *
     * @param type the required class or interface
     * @throws ConfigException naming the setting, the class and the problem
     */
    public static <T> T create(String key, String className, Class<T> type) {
        Class<?> loaded = load(key, className);
        if (!type.isAssignableFrom(loaded)) {
            throw new ConfigException(key + " names " + className + ", which is no " + type.getName());
        }
        try {
            return type.cast(loaded.getConstructor().newInstance());
        } catch (InvocationTargetException e) {
            throw new ConfigException(
                    key + " names " + className + ", whose constructor failed: " + e.getCause(), e.getCause());
        } catch (ReflectiveOperationException e) {
            if (!loaded.getModule().isExported(loaded.getPackageName(), Plugin.class.getModule())) {
                throw new ConfigException(
                        key + " names " + className + ", whose package is not exported; add \"exports "
                                + loaded.getPackageName() + ";\" to " + loaded.getModule(),
                        e);
            }
            throw new ConfigException(
                    key + " names " + className + ", which has no public constructor without arguments", e);
        }
    }
}
