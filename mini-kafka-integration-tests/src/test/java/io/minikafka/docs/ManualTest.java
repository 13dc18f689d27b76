package io.minikafka.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The pages for users stay free of what only contributors need, and history stays in the changelog. */
final class ManualTest {

    private static final Set<String> WITH_BUILD_COMMANDS =
            Set.of("README.md", "docs/install.md", "docs/reference/benchmarks.md");
    private static final String WITH_TABLE_OF_FORMATS = "docs/reference/stability.md";

    static Stream<String> forUsers() throws IOException {
        return Papers.all().stream().filter(page -> !page.startsWith("docs/internals/"));
    }

    @ParameterizedTest
    @MethodSource("forUsers")
    void aPageForUsersNamesNoTestClassOrBuildCommand(String page) throws IOException {
        String visible = Papers.read(page).replaceAll("(?s)<!--.*?-->", "");
        String prose = visible.replaceAll("(?s)```.*?```", "");

        assertThat(find("(?<![@\\w.])(?!MiniKafkaTest)[A-Z]\\w+Test\\b", prose))
                .as("test classes in %s", page)
                .isEmpty();
        if (!WITH_BUILD_COMMANDS.contains(page)) {
            assertThat(find("\\bmvn .*", visible))
                    .as("build commands in %s", page)
                    .isEmpty();
        }
    }

    @ParameterizedTest
    @MethodSource("io.minikafka.docs.Papers#all")
    void onlyTheTableOfFormatsNamesARelease(String page) throws IOException {
        String headings = String.join("\n", find("(?m)^## .*", Papers.read("CHANGELOG.md")));
        String text = Papers.read(page).replaceAll("measured .*?on [\\d-]{10}", "");
        if (page.equals(WITH_TABLE_OF_FORMATS)) {
            text = text.replaceFirst("(?s)\\| Release \\|.*?\n\n", "");
        }

        assertThat(find("\\d{4}-\\d\\d-\\d\\d|\\b[0-9a-f]{7}", headings))
                .as("the dates and commits of releases, which belong in CHANGELOG.md and not in %s", page)
                .isNotEmpty()
                .noneMatch(text::contains);
    }

    @ParameterizedTest
    @MethodSource("io.minikafka.docs.Papers#all")
    void aUserIsNeverCalledHe(String page) throws IOException {
        assertThat(find("(?i)\\b(he|his|him|himself)\\b.*", Papers.read(page))).isEmpty();
    }

    @Test
    void eachReleaseInTheChangelogBeginsWithAListOfWhatUsersGain() throws IOException {
        assertThat(find("(?m)^## .*\n\n.*", Papers.read("CHANGELOG.md")))
                .isNotEmpty()
                .allMatch(beginning -> beginning.contains("\n\n- "), "has a list before its first subheading");
    }

    private static List<String> find(String regex, String text) {
        return Pattern.compile(regex)
                .matcher(text)
                .results()
                .map(MatchResult::group)
                .toList();
    }
}
