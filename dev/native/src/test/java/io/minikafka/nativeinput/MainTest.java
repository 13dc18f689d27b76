package io.minikafka.nativeinput;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicIntegerFieldUpdater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

final class MainTest {
    @TempDir
    private Path folder;

    static final class NewCommand {
        @CommandLine.Option(names = "--size", converter = Size.class)
        long size;

        @CommandLine.Command
        void describe(@CommandLine.Parameters String[] names) {}

        void helper() {}
    }

    static final class Size implements CommandLine.ITypeConverter<Long> {
        @Override
        public Long convert(String text) {
            return Long.valueOf(text);
        }
    }

    static final class Counter {
        static final AtomicIntegerFieldUpdater<Counter> COUNT =
                AtomicIntegerFieldUpdater.newUpdater(Counter.class, "count");
        volatile int count;
        volatile int other;
    }

    @Test
    void aNewCommandGetsItsOptionsSubcommandsAndConverters() throws IOException {
        JsonNode metadata = metadataOf(NewCommand.class, Size.class);

        JsonNode command = entry(metadata, NewCommand.class);
        assertThat(command.get("fields").findValuesAsText("name")).containsExactly("size");
        assertThat(command.get("methods").findValuesAsText("name")).containsExactly("<init>", "describe");
        assertThat(command.at("/methods/1/parameterTypes/0").asText()).isEqualTo("java.lang.String[]");
        assertThat(entry(metadata, Size.class).get("methods").findValuesAsText("name"))
                .containsExactly("<init>");
    }

    @Test
    void aFieldThatIsLookedUpByNameCountsOnceItsUserIsInitialized() throws IOException {
        JsonNode counter = entry(metadataOf(Counter.class), Counter.class);

        assertThat(counter.get("fields").findValuesAsText("name")).containsExactly("count");
        assertThat(counter.at("/condition/typeReached").asText()).isEqualTo(Counter.class.getName());
    }

    @Test
    void filesBecomeResourcesExceptForThoseOfOtherPlatformsAndTheOptionsOfLibraries() throws IOException {
        Map<String, byte[]> first = texts(
                "first",
                "console/new.js",
                "linux/amd64/libzstd.so",
                "linux/aarch64/libzstd.so",
                "win/amd64/zstd.dll",
                "META-INF/services/Format",
                "META-INF/versions/22/Zstd.class",
                "META-INF/native-image/io.netty/http/native-image.properties");

        Map<String, byte[]> merged =
                merge(List.of(first, texts("second", "console/new.js", "META-INF/services/Format")));

        assertThat(merged)
                .containsOnlyKeys(
                        "console/new.js", "linux/amd64/libzstd.so", "META-INF/services/Format", Main.METADATA);
        assertThat(merged.get("console/new.js")).asString(UTF_8).isEqualTo("first");
        assertThat(merged.get("META-INF/services/Format")).asString(UTF_8).isEqualTo("first\nsecond\n");
        assertThat(new ObjectMapper().readTree(merged.get(Main.METADATA)).findValuesAsText("glob"))
                .containsExactlyInAnyOrder("console/new.js", "linux/amd64/libzstd.so");
    }

    private static Map<String, byte[]> texts(String content, String... names) {
        Map<String, byte[]> files = new HashMap<>();
        for (String name : names) {
            files.put(name, content.getBytes(UTF_8));
        }
        return files;
    }

    private static JsonNode entry(JsonNode metadata, Class<?> type) {
        return metadata.get("reflection")
                .valueStream()
                .filter(entry -> entry.get("type").asText().equals(type.getName()))
                .findFirst()
                .orElseThrow();
    }

    private JsonNode metadataOf(Class<?>... types) throws IOException {
        Map<String, byte[]> files = new HashMap<>();
        for (Class<?> type : types) {
            String name = type.getName().replace('.', '/') + ".class";
            try (InputStream file = type.getResourceAsStream("/" + name)) {
                files.put(name, file.readAllBytes());
            }
        }
        return new ObjectMapper().readTree(merge(List.of(files)).get(Main.METADATA));
    }

    private Map<String, byte[]> merge(List<Map<String, byte[]>> jars) throws IOException {
        Path output = folder.resolve("merged.jar");
        List<String> arguments = new ArrayList<>(List.of(output.toString()));
        for (Map<String, byte[]> files : jars) {
            Path jar = Files.createTempFile(folder, "input", ".jar");
            try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(jar))) {
                for (Map.Entry<String, byte[]> file : files.entrySet()) {
                    out.putNextEntry(new ZipEntry(file.getKey()));
                    out.write(file.getValue());
                }
            }
            arguments.add(jar.toString());
        }
        Main.main(arguments.toArray(new String[0]));
        Map<String, byte[]> merged = new HashMap<>();
        try (ZipInputStream in = new ZipInputStream(Files.newInputStream(output))) {
            for (ZipEntry entry = in.getNextEntry(); entry != null; entry = in.getNextEntry()) {
                merged.put(entry.getName(), in.readAllBytes());
            }
        }
        return merged;
    }
}
