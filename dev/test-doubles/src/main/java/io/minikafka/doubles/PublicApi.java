package io.minikafka.doubles;

import java.io.IOException;
import java.net.URI;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The {@link Signatures} of the classes for applications, to be compared with those of the last release. Those are
 * stored as text: japicmp and Revapi need the jars of that release, which no repository has.
 */
public final class PublicApi {
    private static final String INDENT = "    ";

    private final SortedMap<String, SortedSet<String>> signaturesByClass;

    private PublicApi(SortedMap<String, SortedSet<String>> signaturesByClass) {
        this.signaturesByClass = signaturesByClass;
    }

    /** The API of these classes, and of the classes in them. */
    public static PublicApi of(Collection<Class<?>> classes) {
        PublicApi api = new PublicApi(new TreeMap<>());
        classes.forEach(api::add);
        return api;
    }

    /** Reads what {@link #text} returns. */
    public static PublicApi parse(String text) {
        SortedMap<String, SortedSet<String>> signaturesByClass = new TreeMap<>();
        SortedSet<String> signatures = new TreeSet<>();
        for (String line : text.lines().toList()) {
            if (line.startsWith(INDENT)) {
                signatures.add(line.strip());
            } else {
                signatures = new TreeSet<>();
                signaturesByClass.put(line, signatures);
            }
        }
        return new PublicApi(signaturesByClass);
    }

    /** The top-level classes of this one's package, from its jar or folder: so without tests. */
    public static List<Class<?>> packageOf(Class<?> member) throws IOException, ClassNotFoundException {
        Path source = Path.of(URI.create(
                member.getProtectionDomain().getCodeSource().getLocation().toString()));
        String folder = member.getPackageName().replace('.', '/');
        try (FileSystem jar = Files.isDirectory(source) ? null : FileSystems.newFileSystem(source);
                Stream<Path> files = Files.list(jar == null ? source.resolve(folder) : jar.getPath(folder))) {
            List<Class<?>> classes = new ArrayList<>();
            for (String file : files.map(path -> path.getFileName().toString()).toList()) {
                if (file.matches("\\w+\\.class")) {
                    String name = member.getPackageName() + "." + file.replace(".class", "");
                    classes.add(Class.forName(name, false, member.getClassLoader()));
                }
            }
            return classes;
        }
    }

    /**
     * Fails if a program for the release in this file could break. Otherwise, with {@code -Dminikafka.release=true}, it
     * writes this API into the file.
     */
    public void checkAgainst(Path released) throws IOException {
        List<String> breaks = breaksSince(parse(Files.readString(released)));
        if (!breaks.isEmpty()) {
            throw new AssertionError("Programs for the last release (" + released + ") would break. Keep each of its"
                    + " forms, as deprecated, and give new methods of interfaces a default:\n"
                    + String.join("\n", breaks));
        }
        if (Boolean.getBoolean("minikafka.release")) {
            Files.writeString(released, text());
        }
    }

    /** One line for each change that can break a program which was written for {@code released}. */
    public List<String> breaksSince(PublicApi released) {
        List<String> breaks = new ArrayList<>();
        released.signaturesByClass.forEach((name, before) -> {
            SortedSet<String> now = signaturesByClass.get(name);
            if (now == null) {
                breaks.add(name + " is gone");
                return;
            }
            before.stream()
                    .filter(line -> !isKept(line, before, now))
                    .forEach(line -> breaks.add(name + " no longer has: " + line));
            now.stream()
                    .filter(line -> line.startsWith("abstract ") && !before.contains(line))
                    .forEach(line -> breaks.add(name + " now demands: " + line));
        });
        return breaks;
    }

    /** The name of each class, and below it its signatures. */
    public String text() {
        StringBuilder text = new StringBuilder();
        signaturesByClass.forEach((name, signatures) -> {
            text.append(name).append('\n');
            signatures.forEach(line -> text.append(INDENT).append(line).append('\n'));
        });
        return text.toString();
    }

    /** A restriction may go. A method may become final if its class was final: nobody has overridden it. */
    private static boolean isKept(String line, SortedSet<String> before, SortedSet<String> now) {
        boolean wasFinal = before.stream().anyMatch(other -> other.matches("final class(<.*)?"));
        return now.contains(line)
                || now.contains(line.replaceFirst("^(abstract|final) ", ""))
                || (wasFinal && line.contains("(") && now.contains("final " + line));
    }

    private void add(Class<?> type) {
        if (Signatures.isVisible(type.getModifiers())) {
            signaturesByClass.put(type.getName(), Signatures.of(type));
            Stream.of(type.getDeclaredClasses()).forEach(this::add);
        }
    }
}
