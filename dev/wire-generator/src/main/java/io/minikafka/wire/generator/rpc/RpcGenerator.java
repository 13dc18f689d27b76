package io.minikafka.wire.generator.rpc;

import io.minikafka.wire.generator.SourceFolder;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Turns a folder with specifications of JSON-RPC messages into Java 11 classes and an OpenRPC document. */
public final class RpcGenerator {
    private static final Set<String> TABLES = Set.of(MethodTable.FILE, JsonSchemas.TYPES, OpenRpcDocument.ERRORS);

    private RpcGenerator() {}

    /**
     * Writes the sources. If a specification has a mistake, nothing is written.
     *
     * @param args the folder of the specifications, and the root folder of the generated sources
     */
    public static void main(String... args) throws IOException {
        Path table = Path.of(args[0], MethodTable.FILE);
        MethodTable methods = MethodTable.of(SpecNode.read(table));
        Map<String, String> sources = new TreeMap<>(methods.sources());
        Map<String, SpecNode> specs = new TreeMap<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(table.getParent(), "*.json")) {
            for (Path file : files) {
                if (!TABLES.contains(file.getFileName().toString())) {
                    SpecNode spec = SpecNode.read(file);
                    String name = spec.text("name");
                    spec.require(file.endsWith(name + ".json"), "the file must be named " + name + ".json");
                    spec.require(!ClassCode.isMethod(spec) || methods.hasClass(name), "add it to " + MethodTable.FILE);
                    specs.put(name, spec);
                    if (spec.flag("handWritten")) {
                        JsonSchemas.checkHandWritten(spec);
                    } else {
                        sources.put(name + ".java", ClassCode.sourceOf(spec));
                    }
                }
            }
        }
        SpecNode types = SpecNode.read(table.resolveSibling(JsonSchemas.TYPES));
        JsonSchemas.checkHandWritten(types);
        SpecNode errors = SpecNode.read(table.resolveSibling(OpenRpcDocument.ERRORS));
        sources.put(OpenRpcDocument.FILE, OpenRpcDocument.of(methods, specs, types, errors));
        SourceFolder.replace(args[1], JavaFile.PACKAGE, sources);
    }
}
