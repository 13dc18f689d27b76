package io.minikafka.wire.generator;

import java.io.IOException;
import java.net.JarURLConnection;
import java.net.URISyntaxException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Turns Apache Kafka's message specifications, which are in the kafka-clients jar, into Java classes. */
public final class Generator {
    private static final String SPECS = "/common/message/";

    private Generator() {}

    /**
     * Writes the sources.
     *
     * @param args their folder; the keys of the APIs that the broker serves; the names of other messages; the keys of the APIs that
     *     it calls (all lists with commas)
     */
    public static void main(String... args) throws IOException, URISyntaxException {
        write(args[0], Side.BROKER, wordsOf(args[1]), wordsOf(args[2]));
        write(args[0], Side.CLIENT, wordsOf(args[3]), Set.of());
    }

    private static void write(String root, Side side, Set<String> apiKeys, Set<String> names)
            throws IOException, URISyntaxException {
        SourceFolder.replace(root, side.javaPackage, sources(specs(side), apiKeys, names));
    }

    private static Set<String> wordsOf(String list) {
        return new HashSet<>(Arrays.asList(list.trim().split("\\s*,\\s*")));
    }

    private static List<MessageSpec> specs(Side side) throws IOException, URISyntaxException {
        var inJar = (JarURLConnection)
                Generator.class.getResource(SPECS + "ProduceRequest.json").openConnection();
        Path jar = Path.of(inJar.getJarFileURL().toURI());
        List<MessageSpec> specs = new ArrayList<>();
        try (FileSystem files = FileSystems.newFileSystem(jar);
                DirectoryStream<Path> found = Files.newDirectoryStream(files.getPath(SPECS), "*.json")) {
            for (Path file : found) {
                MessageSpec spec = MessageSpec.read(file, side);
                if (!spec.versions.isEmpty()) { // else Apache Kafka has removed it
                    specs.add(spec);
                }
            }
        }
        specs.sort(Comparator.comparingInt(spec -> spec.apiKey));
        return specs;
    }

    /** The sources by file name. */
    private static Map<String, String> sources(List<MessageSpec> specs, Set<String> apiKeys, Set<String> names) {
        Map<String, String> sources = new TreeMap<>();
        List<MessageSpec> requests = new ArrayList<>();
        Set<String> missing = new HashSet<>(apiKeys);
        missing.addAll(names);
        for (MessageSpec spec : specs) {
            String key = String.valueOf(spec.apiKey);
            if (apiKeys.contains(key) || names.contains(spec.name)) {
                sources.put(spec.name + ".java", ClassWriter.sourceOf(spec, specs));
                missing.removeAll(Set.of(key, spec.name));
                if (spec.isServedRequest()) {
                    requests.add(spec);
                }
            }
        }
        if (!missing.isEmpty()) {
            throw new IllegalArgumentException("This version of Apache Kafka has no API or message " + missing);
        }
        if (!requests.isEmpty()) {
            sources.put("ApiSpecs.java", apiSpecs(requests));
        }
        return sources;
    }

    private static String apiSpecs(List<MessageSpec> requests) {
        JavaSource out = new JavaSource();
        out.line("package io.minikafka.wire.message;");
        out.emptyLine();
        out.line("import io.minikafka.wire.ApiSpec;");
        out.line("import java.util.List;");
        out.line("import javax.annotation.processing.Generated;");
        out.emptyLine();
        out.line("/** The APIs whose messages are in this package, with the versions that Apache Kafka specifies. */");
        out.line("@Generated(\"Apache Kafka's message specifications\")");
        out.line("public final class ApiSpecs {");
        out.line("/** Sorted by key. */");
        out.line("public static final List<ApiSpec> ALL = List.of(");
        for (MessageSpec request : requests) {
            out.line("        " + request.apiSpec() + (request == requests.get(requests.size() - 1) ? ");" : ","));
        }
        out.emptyLine();
        out.line("private ApiSpecs() {}");
        out.line("}");
        return out.toString();
    }
}
