package io.minikafka.wire.generator.rpc;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes {@code ApiMethod} and {@code RequestReader} from the list of all methods, which includes the hand-written ones. */
record MethodTable(List<SpecNode> methods, List<SpecNode> tags) {
    static final String FILE = "methods.json";

    private static final String API_METHOD = """
            /** The method table: the name of each method in the protocol. */
            @Generated("methods.json")
            public enum ApiMethod {
            $rows    ;

                private static final Map<String, ApiMethod> BY_NAME = new LinkedHashMap<>();

                static {
                    for (ApiMethod method : values()) {
                        BY_NAME.put(method.wireName, method);
                    }
                }

                private final String wireName;

                ApiMethod(String wireName) {
                    this.wireName = wireName;
                }

                public String wireName() {
                    return wireName;
                }

                /** Reads the params. Invalid params cause a {@code BrokerException} that names the field. */
                public ApiRequest<?> readRequest(JsonObject params) {
                    return RequestReader.read(this, params);
                }

                public static Optional<ApiMethod> of(String wireName) {
                    return Optional.ofNullable(BY_NAME.get(wireName));
                }

                public static List<String> wireNames() {
                    return List.copyOf(BY_NAME.keySet());
                }
            }
            """;

    private static final String REQUEST_READER = """
            /**
             * Reads the params of each method. A column in {@link ApiMethod} would load the classes of all requests,
             * which takes a tenth of the time in which a broker starts inside a test.
             */
            @Generated("methods.json")
            final class RequestReader {
                private RequestReader() {}

                static ApiRequest<?> read(ApiMethod method, JsonObject params) {
                    switch (method) {
            $rows        }
                    throw new IllegalStateException("no reader for " + method);
                }
            }
            """;

    static MethodTable of(SpecNode file) {
        file.allowOnly("about tags methods");
        List<SpecNode> methods = file.list("methods");
        methods.forEach(method -> method.allowOnly("name reader"));
        return new MethodTable(methods, file.list("tags"));
    }

    static String constantOf(String name) {
        return name.replaceAll("(?<=.)[A-Z]", "_$0").replace('.', '_').toUpperCase(Locale.ROOT);
    }

    boolean hasClass(String name) {
        return methods.stream().map(MethodTable::classOf).anyMatch(name::equals);
    }

    static String classOf(SpecNode method) {
        return Stream.of(method.text("name").split("\\."))
                .map(JavaFile::capitalized)
                .collect(Collectors.joining());
    }

    /** The two sources, by file name. */
    Map<String, String> sources() {
        StringBuilder constants = new StringBuilder();
        StringBuilder cases = new StringBuilder();
        for (SpecNode method : methods) {
            String name = method.text("name");
            String read = method.method("reader")
                    .map(reader -> reader + "(method, params)")
                    .orElse(classOf(method) + ".Request.read(params)");
            constants.append((constantOf(name) + "(\"" + name + "\"),").indent(4));
            cases.append(("case " + constantOf(name) + ":\n    return " + read + ";").indent(12));
        }
        return Map.of(
                "ApiMethod.java", JavaFile.of(API_METHOD.replace("$rows", constants)),
                "RequestReader.java", JavaFile.of(REQUEST_READER.replace("$rows", cases)));
    }
}
