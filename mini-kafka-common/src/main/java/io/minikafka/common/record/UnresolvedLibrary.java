package io.minikafka.common.record;

import java.io.File;
import java.io.IOException;
import java.lang.module.ModuleFinder;
import java.lang.module.ModuleReference;
import java.lang.reflect.Constructor;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;

/**
 * Loads a compression library that is on the module path, but that no module requires. Java does not resolve a module for
 * {@code requires static}, and applications that have the library must work without {@code --add-modules}.
 *
 * <p>The classes of this module cannot see such a library, so this loader also has its own copies of the codec and its helpers.
 */
final class UnresolvedLibrary extends URLClassLoader {
    private static final String PACKAGE = Codec.class.getPackageName() + ".";

    private UnresolvedLibrary(URL library) {
        super(
                new URL[] {
                    library, Codec.class.getProtectionDomain().getCodeSource().getLocation()
                },
                Codec.class.getClassLoader());
    }

    /** Empty if the module is resolved, or not on the module path. {@code className} is that of a codec in this package. */
    static Optional<Codec> codec(String module, String className) {
        String modulePath = System.getProperty("jdk.module.path");
        if (modulePath == null || ModuleLayer.boot().findModule(module).isPresent()) {
            return Optional.empty();
        }
        Path[] entries = Arrays.stream(modulePath.split(File.pathSeparator))
                .map(Path::of)
                .toArray(Path[]::new);
        return ModuleFinder.of(entries)
                .find(module)
                .flatMap(ModuleReference::location)
                .map(jar -> load(jar, className));
    }

    private static Codec load(URI library, String className) {
        try {
            Constructor<?> constructor = new UnresolvedLibrary(library.toURL())
                    .loadClass(PACKAGE + className)
                    .getDeclaredConstructor();
            constructor.setAccessible(true);
            return (Codec) constructor.newInstance();
        } catch (IOException | ReflectiveOperationException e) {
            throw new IllegalStateException(
                    library + " cannot be loaded: " + (e.getCause() == null ? e : e.getCause()), e);
        }
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        boolean isShared = !name.startsWith(PACKAGE) || name.matches(".*\\.(Codec(\\$.*)?|Compression)");
        if (isShared) {
            return super.loadClass(name, resolve);
        }
        synchronized (getClassLoadingLock(name)) {
            Class<?> loaded = findLoadedClass(name);
            return loaded != null ? loaded : findClass(name);
        }
    }
}
