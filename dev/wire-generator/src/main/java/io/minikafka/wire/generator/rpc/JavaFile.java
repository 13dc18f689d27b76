package io.minikafka.wire.generator.rpc;

import io.minikafka.wire.generator.JavaSource;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The parts of a generated file that are not code of a message: the package, the imports and the comments. */
final class JavaFile {
    static final String PACKAGE = "io.minikafka.common.api";

    /** The classes of other packages that generated code may use, by package. */
    private static final Map<String, String> IMPORTS = new TreeMap<>(Map.ofEntries(
            Map.entry("com.fasterxml.jackson.core", "JsonGenerator"),
            Map.entry("io.minikafka.common", "IsolationLevel QueueCount QueueLimit TopicPartition"),
            Map.entry("io.minikafka.common.acl", "Acl AclFilter AclOperation ResourceType"),
            Map.entry("io.minikafka.common.config", "Secret"),
            Map.entry("io.minikafka.common.error", "ErrorCode"),
            Map.entry("io.minikafka.common.formats", "SchemaType"),
            Map.entry("io.minikafka.common.mirror", "MirrorChange"),
            Map.entry("io.minikafka.common.rpc", "Json JsonObject RpcError"),
            Map.entry("io.minikafka.common.schema", "Compatibility Schema SchemaOption SchemaVersion SubjectSettings"),
            Map.entry("java.io", "IOException"),
            Map.entry(
                    "java.util", "Collections LinkedHashMap LinkedHashSet List Map Optional OptionalInt OptionalLong"),
            Map.entry("javax.annotation.processing", "Generated")));

    private JavaFile() {}

    /** Puts the package and the imports that a class needs before its source. */
    static String of(String classSource) {
        Set<String> words = new HashSet<>(
                List.of(classSource.replaceAll("/\\*\\* .* \\*/", "").split("\\W+")));
        StringBuilder file = new StringBuilder("package " + PACKAGE + ";\n\n");
        IMPORTS.forEach((javaPackage, classes) -> Stream.of(classes.split(" "))
                .filter(words::contains)
                .forEach(name -> file.append("import " + javaPackage + "." + name + ";\n")));
        return file + "\n" + classSource.stripLeading();
    }

    /** Writes the {@code about} text, if there is one. It is plain text in which backticks mark code. */
    static void javadoc(JavaSource out, SpecNode spec) {
        if (spec.has("about")) {
            String html = Pattern.compile("[&<>@*\\\\]")
                    .matcher(spec.about())
                    .replaceAll(special -> "&#" + special.group().codePointAt(0) + ";");
            out.line("/** " + html.replaceAll("`([^`]*)`", "<code>$1</code>").replaceAll("\n+", " <p>") + " */");
        }
    }

    static String capitalized(String name) {
        return Character.toUpperCase(name.charAt(0)) + name.substring(1);
    }
}
