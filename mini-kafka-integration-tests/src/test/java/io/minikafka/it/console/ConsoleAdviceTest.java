package io.minikafka.it.console;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.minikafka.doubles.RawClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A refusal names no option that the console lacks. The cases are all texts in the sources of the broker and of the console. */
@Tag("quick")
final class ConsoleAdviceTest {
    private static final Path ROOT = Path.of("").toAbsolutePath().getParent();
    private static final Pattern TOKEN =
            Pattern.compile("//[^\\n]*+|/\\*(?s:.*?)\\*/|'(?:[^'\\\\]|\\\\.)'|\"((?:[^\"\\\\\\n]++|\\\\.)*+)\"|(;)");
    private static final Pattern OPTION = Pattern.compile("(?<![\\w-])--[a-z][a-z-]*");
    private static final Pattern WORD = Pattern.compile("\\w+");
    private static final Set<String> OPTIONS_OF_THE_START = Set.of("--secure", "--cluster", "--set");

    /** The texts of the start, of tools, of restores, of the settings' descriptions and of the registry's REST API. */
    private static final Pattern NOT_FOR_THE_CONSOLE = Pattern.compile(
            "/(Main|InitialTopics|SecurityConfig|ListenException"
                    + "|FirstStart|BucketFile|Registry\\w+)\\.java|/(tool|start|config|storage|bucket/(restore|topic|core))/");

    /** The console passes all records that a search cannot test, as {@link ConsoleTruthTest} shows. */
    private static final String AVOIDED = "RecordFilter.java";

    private static String console;
    private static List<Message> messages;

    /** The string literals of one statement. */
    private record Message(String file, String text) {}

    @BeforeAll
    static void readsTheSources() throws IOException {
        console =
                ConsoleFilesTest.scripts().stream().map(ConsoleAdviceTest::read).collect(Collectors.joining("\n"));
        messages = new ArrayList<>();
        for (String module : List.of("mini-kafka-broker", "mini-kafka-formats")) {
            try (Stream<Path> files = Files.walk(ROOT.resolve(module + "/src/main/java"))) {
                files.filter(file -> file.toString().endsWith(".java") && !file.endsWith(AVOIDED))
                        .filter(file -> !NOT_FOR_THE_CONSOLE
                                .matcher(ROOT.relativize(file).toString().replace('\\', '/'))
                                .find())
                        .forEach(ConsoleAdviceTest::addMessages);
            }
        }
    }

    private static void addMessages(Path file) {
        StringBuilder text = new StringBuilder();
        for (Matcher token = TOKEN.matcher(read(file)); token.find(); ) {
            if (token.group(1) != null) {
                text.append(token.group(1));
            } else if (token.group(2) != null && !text.isEmpty()) {
                messages.add(new Message(file.getFileName().toString(), text.toString()));
                text.setLength(0);
            }
        }
    }

    @Test
    void anOptionOfTheCommandLineIsOnALabelOfTheConsoleOrComesWithItsCommand() {
        assertThat(messages)
                .filteredOn(message -> OPTION.matcher(message.text).find())
                .isNotEmpty()
                .filteredOn(message -> !message.text.contains("mini-kafka "))
                .filteredOn(message -> found(OPTION, message.text)
                        .anyMatch(option ->
                                !OPTIONS_OF_THE_START.contains(option) && !console.contains("(" + option + ")")))
                .isEmpty();
    }

    @Test
    void theConsoleKnowsEachSwitchAndChoiceThatARefusalOfItsMethodsNames() throws IOException {
        Set<String> lacking = switchesAndChoices();
        assertThat(lacking).contains("force", "LENIENT");
        lacking.removeAll(found(WORD, console).collect(Collectors.toSet()));
        lacking.remove("IMPORT"); // only requests that import are refused for the lack of this mode

        assertThat(messages)
                .filteredOn(message -> lacking.stream().anyMatch(word -> message.text.contains(" " + word)))
                .isEmpty();
    }

    @Test
    void theConsolesOwnRefusalsNameNoOptionOfACommand() {
        assertThat(found(Pattern.compile("(?s)new Error\\(.*?\\);\\R"), console))
                .isNotEmpty()
                .filteredOn(refusal -> OPTION.matcher(refusal).find())
                .isEmpty();
    }

    /** Those of the methods that the console calls, as far as they are no ordinary words. */
    private static Set<String> switchesAndChoices() throws IOException {
        JsonNode api = RawClient.JSON.readTree(
                ROOT.resolve("docs/reference/openrpc.json").toFile());
        Set<String> words = new TreeSet<>();
        for (JsonNode method : api.get("methods")) {
            if (console.contains("'" + method.get("name").asText() + "'")) {
                for (JsonNode param : method.get("params")) {
                    JsonNode schema = param.get("schema");
                    schema = schema.has("$ref")
                            ? api.at(schema.get("$ref").asText().substring(1))
                            : schema;
                    if (schema.path("type").asText().equals("boolean")) {
                        words.add(param.get("name").asText());
                    }
                    schema.path("enum").forEach(choice -> words.add(choice.asText()));
                }
            }
        }
        words.removeIf(word -> !word.equals("force") && !word.matches(".*[A-Z].*"));
        return words;
    }

    private static Stream<String> found(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(MatchResult::group);
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
