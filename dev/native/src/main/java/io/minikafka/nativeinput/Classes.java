package io.minikafka.nativeinput;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** The classes of the jars, and on request those of the Java that runs this tool. */
final class Classes {
    private static final Pattern OF_JAVA = Pattern.compile("(java|javax|sun|com\\.sun)(\\.[\\w$]+)+");

    private final Map<String, ClassFacts> ofJars = new TreeMap<>();
    private final Map<String, Optional<ClassFacts>> ofJava = new HashMap<>();

    Classes(List<byte[]> files) {
        files.stream().map(ClassFacts::read).forEach(type -> ofJars.put(type.name(), type));
    }

    /** Those of the jars. */
    Collection<ClassFacts> all() {
        return ofJars.values();
    }

    /** Takes any text. */
    Optional<ClassFacts> find(String name) {
        return OF_JAVA.matcher(name).matches()
                ? ofJava.computeIfAbsent(name, Classes::readFromJava)
                : Optional.ofNullable(ofJars.get(name));
    }

    /** Whether the class extends or implements, at any distance, one whose whole name matches. */
    boolean inherits(ClassFacts type, Pattern ancestor) {
        return type.supertypes().stream()
                .anyMatch(name -> ancestor.matcher(name).matches()
                        || find(name)
                                .filter(parent -> inherits(parent, ancestor))
                                .isPresent());
    }

    private static Optional<ClassFacts> readFromJava(String name) {
        try (InputStream file = ClassLoader.getSystemResourceAsStream(name.replace('.', '/') + ".class")) {
            return file == null ? Optional.empty() : Optional.of(ClassFacts.read(file.readAllBytes()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
