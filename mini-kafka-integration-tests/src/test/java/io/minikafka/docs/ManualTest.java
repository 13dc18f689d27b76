package io.minikafka.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The pages for users stay free of what only contributors need. */
final class ManualTest {

    private static final Set<String> WITH_BUILD_COMMANDS =
            Set.of("README.md", "docs/install.md", "docs/reference/benchmarks.md");
    private static final String RELEASES = "docs/operate/upgrading.md";

    static Stream<String> forUsers() throws IOException {
        return Papers.all().stream().filter(page -> !page.startsWith("docs/internals/"));
    }

    @ParameterizedTest
    @MethodSource("forUsers")
    void aPageForUsersNamesNoTestClassCommitOrBuildCommand(String page) throws IOException {
        String visible = Papers.read(page).replaceAll("(?s)<!--.*?-->", "");
        String prose = visible.replaceAll("(?s)```.*?```", "");

        assertThat(find("(?<![@\\w.])(?!MiniKafkaTest)[A-Z]\\w+Test\\b", prose))
                .as("test classes in %s", page)
                .isEmpty();
        if (!page.equals(RELEASES)) {
            assertThat(find("\\b[0-9a-f]{7,}\\b", Papers.read(RELEASES)))
                    .as("the commits of releases, which %s has to name by date", page)
                    .isNotEmpty()
                    .noneMatch(visible::contains);
        }
        if (!WITH_BUILD_COMMANDS.contains(page)) {
            assertThat(find("\\bmvn .*", visible))
                    .as("build commands in %s", page)
                    .isEmpty();
        }
    }

    @ParameterizedTest
    @MethodSource("io.minikafka.docs.Papers#all")
    void aUserIsNeverCalledHe(String page) throws IOException {
        assertThat(find("(?i)\\b(he|his|him|himself)\\b.*", Papers.read(page))).isEmpty();
    }

    private static List<String> find(String regex, String text) {
        return Pattern.compile(regex)
                .matcher(text)
                .results()
                .map(MatchResult::group)
                .toList();
    }
}
