package io.minikafka.common.config;

import java.lang.reflect.InvocationTargetException;
import java.util.function.Consumer;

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
                String reason = NativeExecutable.path().isPresent()
                        ? "the native executable loads no classes of users; " + NativeExecutable.REMEDY
                        : second.toString();
                throw new ConfigException(key + " names " + className + ", which cannot be loaded: " + reason, second);
            }
        }
    }

    /**
     * Whether the class exists and has this type. If not, {@code onIgnored} gets a warning: settings that are shared with Kafka's
     * clients may name plugins for those, which must not prevent the start.
     */
    public static boolean isUsable(String key, String className, Class<?> type, Consumer<String> onIgnored) {
        try {
            if (type.isAssignableFrom(load(key, className))) {
                return true;
            }
            onIgnored.accept(key + " names " + className + ", which is ignored; allowed: classes that implement "
                    + type.getName());
        } catch (ConfigException e) {
            onIgnored.accept(e.getMessage() + "; it is ignored");
        }
        return false;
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
