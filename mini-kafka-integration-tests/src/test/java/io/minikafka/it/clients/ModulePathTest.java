package io.minikafka.it.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.doubles.JavaProcess;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.module.ModuleDescriptor;
import java.lang.module.ModuleFinder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The packaged jars of the clients as modules. */
@Tag("process")
final class ModulePathTest extends RunningBroker {
    private static final String CLIENTS = "mini-kafka-(common|producer|consumer|admin|serializers)";
    private static final String LIBRARIES =
            "netty-(common|buffer|transport|resolver|handler|codec-base|transport-native-unix-common)"
                    + "|jackson-(core|databind|annotations|datatype-jsr310)|slf4j-api";
    private static final String COMPRESSION = "zstd-jni|lz4-java|snappy-java";
    private static final String OPTIONAL =
            "jspecify|micrometer-core|opentelemetry-(api|context)|avro|protobuf-java|json-schema-validator|itu";

    private static final String TIME = "\"1970-01-01T00:00:00Z\"";
    private static final String APPLICATION = """
            package shop;

            import io.minikafka.admin.*;
            import io.minikafka.common.serialization.*;
            import io.minikafka.consumer.*;
            import io.minikafka.producer.*;
            import java.time.*;
            import java.util.*;

            public class Main {
                public static void main(String[] args) {
                    try (var admin = new MiniKafkaAdmin(Map.of("bootstrap.servers", args[0]))) {
                        admin.createTopic(new NewTopic("times", 1)).join();
                    }
                    for (String codec : args[1].split(",")) {
                        var settings = Map.of("bootstrap.servers", args[0], "compression.type", codec);
                        try (var producer = new MiniKafkaProducer<>(settings, new StringSerializer(), new JsonSerializer<>())) {
                            producer.send(new ProducerRecord<>("times", codec, Instant.EPOCH)).join();
                        }
                    }
                    var settings = Map.of("bootstrap.servers", args[0], "group.id", "g", "auto.offset.reset", "earliest");
                    try (var consumer = new MiniKafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
                        consumer.subscribe(List.of("times"));
                        consumer.poll(Duration.ofSeconds(30)).forEach(one -> System.out.println(one.key() + one.value()));
                    }
                }
            }
            """;

    @Test
    @Tag("representative")
    void anApplicationRequiresOnlyTheClientsAndNeedsNoOptionalLibrary() throws IOException {
        List<String> lines = runApplication(LIBRARIES + "|" + COMPRESSION, "snappy,lz4,zstd", 0);

        assertThat(lines).containsExactly("snappy" + TIME, "lz4" + TIME, "zstd" + TIME);
    }

    @Test
    void anApplicationRunsWithoutTheCompressionLibraries() throws IOException {
        assertThat(runApplication(LIBRARIES, "none,gzip", 0)).containsExactly("none" + TIME, "gzip" + TIME);
    }

    @Test
    void theErrorOfAMissingCodecSaysHowToAddItsModule() throws IOException {
        runApplication(LIBRARIES, "zstd", 1);

        assertThat(folder.resolve("errors")).content().contains("--add-modules com.github.luben.zstd_jni");
    }

    /** Returns what it has printed. */
    private List<String> runApplication(String libraries, String codecs, int status) throws IOException {
        Path sources = Files.createDirectories(folder.resolve("sources/shop"));
        Path main = Files.writeString(sources.resolve("Main.java"), APPLICATION);
        Path descriptor = Files.writeString(
                sources.resolveSibling("module-info.java"),
                "module shop { requires mini.kafka.producer; requires mini.kafka.consumer; requires mini.kafka.admin; }");
        Path classes = folder.resolve("classes");
        String modules = path(CLIENTS + "|" + libraries);
        run("javac", "--release", "11", "-cp", sources, "-p", modules, "-d", classes, descriptor, main);
        List<String> command = List.of(
                "-p",
                modules + File.pathSeparator + classes,
                "-m",
                "shop/shop.Main",
                "127.0.0.1:" + broker.address().getPort(),
                codecs);
        List<String> lines = new CopyOnWriteArrayList<>();

        try (JavaProcess application = JavaProcess.start(command, folder.resolve("errors"), lines::add)) {
            assertThat(application.awaitEnd())
                    .as(Files.readString(folder.resolve("errors")))
                    .isEqualTo(status);
        }
        return lines;
    }

    /** No compiler sees the descriptors, because the build adds them to the finished jars. */
    @Test
    void eachDescriptorExportsAllPackagesAndRequiresWhatTheClassesUse() {
        String modules = path(CLIENTS + "|" + LIBRARIES + "|" + COMPRESSION + "|" + OPTIONAL);

        assertThat(jars(CLIENTS)).hasSize(5).allSatisfy(jar -> {
            ModuleDescriptor module =
                    ModuleFinder.of(jar).findAll().iterator().next().descriptor();
            String used = run(
                    "jdeps",
                    "-s",
                    "--multi-release",
                    "11",
                    "--module-path",
                    modules,
                    "--add-modules",
                    "ALL-MODULE-PATH",
                    "-include",
                    "io\\.minikafka\\..*",
                    "-m",
                    module.name());

            assertThat(module.exports())
                    .extracting(ModuleDescriptor.Exports::source)
                    .hasSameElementsAs(module.packages());
            assertThat(used.lines()
                            .filter(line -> line.startsWith(module.name() + " -> "))
                            .map(line -> line.replaceFirst(".* -> ", "")))
                    .contains("java.base")
                    .isSubsetOf(module.requires().stream()
                            .map(ModuleDescriptor.Requires::name)
                            .toList());
        });
    }

    private static Stream<Path> jars(String names) {
        return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .map(Path::of)
                .filter(jar -> jar.getFileName().toString().matches("(" + names + ")-\\d.*\\.jar"));
    }

    private static String path(String names) {
        return jars(names).map(Path::toString).collect(Collectors.joining(File.pathSeparator));
    }

    private static String run(String tool, Object... arguments) {
        StringWriter output = new StringWriter();
        PrintWriter writer = new PrintWriter(output);
        int status = ToolProvider.findFirst(tool)
                .orElseThrow()
                .run(writer, writer, Stream.of(arguments).map(Object::toString).toArray(String[]::new));
        assertThat(status).as(output.toString()).isZero();
        return output.toString();
    }
}
