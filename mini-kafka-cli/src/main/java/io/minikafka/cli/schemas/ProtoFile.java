package io.minikafka.cli.schemas;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The text of a {@code .proto} file.
 *
 * @param source what messages call it, such as its path
 */
record ProtoFile(String source, String text) {
    private static final String STRING = "\"(?:[^\"\\\\\\n]++|\\\\.)*+\"|'(?:[^'\\\\\\n]++|\\\\.)*+'";
    private static final Pattern COMMENT_OR_STRING =
            Pattern.compile("//[^\\n]*+|/\\*(?s:.*?)(?:\\*/|\\z)|(" + STRING + ")");
    private static final Pattern STRING_OR_IMPORT =
            Pattern.compile(STRING + "|\\bimport\\b\\s*+(public|weak|option)?\\s*+(" + STRING + ")\\s*+;");

    /** @param isOptional whether the registry takes the file without a reference for it, as it does for {@code import option} */
    record Import(String name, boolean isOptional) {}

    /** The imports that are not built into the registry. The registry's parser judges the syntax, and names an import that this misses. */
    List<Import> imports() {
        String code = COMMENT_OR_STRING.matcher(text).replaceAll(found -> found.group(1) == null ? " " : "$1");
        return STRING_OR_IMPORT
                .matcher(code)
                .results()
                .filter(found -> found.group(2) != null)
                .map(found -> new Import(
                        found.group(2).substring(1, found.group(2).length() - 1), "option".equals(found.group(1))))
                .filter(one -> !one.name.isEmpty() && !isBuiltIn(one.name))
                .distinct()
                .toList();
    }

    private static boolean isBuiltIn(String name) {
        return Stream.of(
                        "google/protobuf/",
                        "google/type/",
                        "confluent/meta.proto",
                        "confluent/type/",
                        "confluent/types/decimal.proto")
                .anyMatch(name::startsWith);
    }
}
