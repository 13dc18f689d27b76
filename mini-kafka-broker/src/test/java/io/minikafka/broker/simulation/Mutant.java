package io.minikafka.broker.simulation;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongConsumer;
import java.util.regex.Pattern;
import javax.tools.FileObject;
import javax.tools.ForwardingJavaFileManager;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileManager;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;

/**
 * The code of the broker with one rule broken. A simulation that does not notice it proves nothing.
 *
 * @param first the seed to begin with; it has found the mutant before
 * @param step between two seeds
 */
public record Mutant(String name, List<Edit> edits, long first, int step) {
    private static final Path SOURCES = Path.of("src/main/java/io/minikafka/broker");
    private static final String PACKAGES = "io.minikafka.broker.";

    /**
     * One change of the code.
     *
     * @param file of the source, in {@code io.minikafka.broker}
     * @param rule a part of the source that is there once
     * @param broken what replaces it
     */
    public record Edit(String file, String rule, String broken) {}

    public Mutant(String name, String file, String rule, String broken, long first) {
        this(name, List.of(new Edit(file, rule, broken)), first, 1);
    }

    /**
     * Runs simulations with this mutant until one fails, and returns what it says. Fails if that seed finds a mistake without the
     * mutant, too.
     *
     * @param simulation takes a seed, and throws an error if it finds a mistake
     */
    public Optional<String> found(Class<? extends LongConsumer> simulation, int seeds)
            throws IOException, ReflectiveOperationException {
        LongConsumer broken = newInstance(new Loader(compile()).loadClass(simulation.getName()));
        for (long seed = first; seed < first + (long) seeds * step; seed += step) {
            try {
                broken.accept(seed);
            } catch (AssertionError found) {
                newInstance(simulation).accept(seed);
                return Optional.of("seed " + seed + " " + found.getMessage());
            }
        }
        return Optional.empty();
    }

    /** Writes the changed classes into a folder, for the front of another JVM's class path. */
    public void compileInto(Path folder) throws IOException {
        for (Map.Entry<String, ByteArrayOutputStream> compiled : compile().entrySet()) {
            Path file = folder.resolve(compiled.getKey().replace('.', '/') + ".class");
            Files.createDirectories(file.getParent());
            Files.write(file, compiled.getValue().toByteArray());
        }
    }

    private static LongConsumer newInstance(Class<?> simulation) throws ReflectiveOperationException {
        var constructor = simulation.getDeclaredConstructor();
        constructor.setAccessible(true);
        return (LongConsumer) constructor.newInstance();
    }

    private Map<String, ByteArrayOutputStream> compile() throws IOException {
        Map<String, String> changed = new TreeMap<>(); // sources by file
        for (Edit edit : edits) {
            String source = changed.containsKey(edit.file())
                    ? changed.get(edit.file())
                    : Files.readString(SOURCES.resolve(edit.file()));
            if (source.split(Pattern.quote(edit.rule()), -1).length != 2) {
                throw new AssertionError(
                        name + ": " + edit.file() + " does not have exactly one \"" + edit.rule() + '"');
            }
            changed.put(edit.file(), source.replace(edit.rule(), edit.broken()));
        }
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        try (Output output = new Output(compiler.getStandardFileManager(null, null, null))) {
            List<String> options = List.of("-proc:none", "-nowarn", "-cp", System.getProperty("java.class.path"));
            List<Source> sources = changed.entrySet().stream()
                    .map(source -> new Source(source.getKey(), source.getValue()))
                    .toList();
            if (!compiler.getTask(null, output, null, options, null, sources).call()) {
                throw new AssertionError(name + " does not compile");
            }
            return output.classes;
        }
    }

    private static final class Source extends SimpleJavaFileObject {
        private final String content;

        Source(String file, String content) {
            super(URI.create("string:///" + file), Kind.SOURCE);
            this.content = content;
        }

        @Override
        public CharSequence getCharContent(boolean ignoreErrors) {
            return content;
        }
    }

    /** Classes in memory, as the compiler writes them. */
    private static final class Output extends ForwardingJavaFileManager<JavaFileManager> {
        final Map<String, ByteArrayOutputStream> classes = new HashMap<>();

        Output(JavaFileManager files) {
            super(files);
        }

        @Override
        public JavaFileObject getJavaFileForOutput(
                Location location, String name, JavaFileObject.Kind kind, FileObject sibling) {
            return new SimpleJavaFileObject(URI.create("memory:///" + name), kind) {
                @Override
                public OutputStream openOutputStream() {
                    return classes.computeIfAbsent(name, key -> new ByteArrayOutputStream());
                }
            };
        }
    }

    /** Loads the broker and its simulation anew, so that they see the changed classes. */
    private static final class Loader extends ClassLoader {
        private final Map<String, ByteArrayOutputStream> changed;

        Loader(Map<String, ByteArrayOutputStream> changed) {
            super(Mutant.class.getClassLoader());
            this.changed = changed;
        }

        @Override
        protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            synchronized (getClassLoadingLock(name)) {
                Class<?> loaded = findLoadedClass(name);
                return loaded != null
                        ? loaded
                        : name.startsWith(PACKAGES) ? define(name) : super.loadClass(name, resolve);
            }
        }

        private Class<?> define(String name) throws ClassNotFoundException {
            try (InputStream original = getResourceAsStream(name.replace('.', '/') + ".class")) {
                byte[] bytes = changed.containsKey(name) ? changed.get(name).toByteArray() : original.readAllBytes();
                return defineClass(name, bytes, 0, bytes.length);
            } catch (IOException e) {
                throw new ClassNotFoundException(name, e);
            }
        }
    }

    @Override
    public String toString() {
        return name;
    }
}
