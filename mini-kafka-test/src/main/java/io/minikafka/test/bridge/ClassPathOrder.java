package io.minikafka.test.bridge;

import java.net.URL;

/** A bridge has classes with the names of those that it replaces, so it has to come first on the class path. */
public final class ClassPathOrder {
    private ClassPathOrder() {}

    /**
     * Checks that a replaced class comes from the jar of the bridge.
     *
     * @param ofBridge a class that only the bridge has
     * @param artifact the name of the bridge
     * @throws IllegalStateException if another jar hides the class
     */
    public static void check(Class<?> ofBridge, String artifact, String replaced) {
        String winner = placeOf(replaced, ofBridge.getClassLoader());
        if (!winner.equals(placeOf(ofBridge.getName(), ofBridge.getClassLoader()))) {
            throw new IllegalStateException(artifact + " has no effect, because " + replaced + " comes from " + winner
                    + ", which is earlier on the class path. Remove that dependency. If another one brings it, declare "
                    + artifact + " before that one");
        }
    }

    /** The jar or the folder, without loading the class. */
    private static String placeOf(String className, ClassLoader loader) {
        String file = className.replace('.', '/') + ".class";
        URL found = loader.getResource(file);
        return String.valueOf(found).replace("!/" + file, "").replace(file, "");
    }
}
