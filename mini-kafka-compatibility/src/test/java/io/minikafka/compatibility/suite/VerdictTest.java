package io.minikafka.compatibility.suite;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class VerdictTest {
    private static final List<TestId> ALL =
            Stream.of("A#a", "A#b", "B#a").map(TestId::parse).toList();
    private static final List<TestId> CLASS_A = ALL.subList(0, 2);

    @Test
    void countsWhatWasExpected() {
        Verdict verdict = judge(
                "fails: why\n A#a[2]\n B#a[7]\nnot applicable: why\n A#b",
                "PASSED A#a[1] ",
                "FAILED A#a[2] boom",
                "SKIPPED A#b[1] why");

        assertThat(verdict.counts()).isEqualTo("1 passed, 1 expected failures, 1 not applicable, 0 unexpected");
    }

    @Test
    void anUnexpectedPassFailureOrSkipIsAProblem() {
        Verdict verdict = judge("fails: why\n A#b", "FAILED A#a[1] boom", "SKIPPED A#a[2] off", "PASSED A#b[1] ");

        assertThat(verdict.problems())
                .containsExactly(
                        "unexpectedly FAILED A#a[1] boom",
                        "unexpectedly SKIPPED A#a[2] off",
                        "unexpectedly PASSED A#b[1] ");
    }

    @Test
    void aTestWithoutAnOutcomeIsAProblem() {
        assertThat(judge("", "PASSED A#a[1] ").problems()).containsExactly("A#b did not run");
    }

    @Test
    void anEntryThatNamesNoTestIsAProblemAlsoOutsideTheChosenTests() {
        Verdict verdict = judge("fails: why\n A#a[2]\n B#gone\n C", "PASSED A#a[1] ", "PASSED A#b[1] ");

        assertThat(verdict.problems())
                .containsExactly(
                        "expected.txt lists A#a[2], which is no test",
                        "expected.txt lists B#gone, which is no test",
                        "expected.txt lists C, which is no test");
    }

    @Test
    void refusesAnEntryWithoutAReasonAndOneThatIsListedTwice() {
        assertThatThrownBy(() -> judge(" A#a")).hasMessageContaining("has the line \" A#a\"");
        assertThatThrownBy(() -> judge("fails: \n A#a")).hasMessageContaining("has the line \"fails: \"");
        assertThatThrownBy(() -> judge("fails: why\n A#a\nnot applicable: why\n A"))
                .hasMessage("expected.txt lists A twice");
    }

    private static Verdict judge(String expected, String... outcomes) {
        return Verdict.of(
                Expectations.parse(expected.lines().toList()),
                ALL,
                CLASS_A,
                Stream.of(outcomes).map(Outcome::parse).toList());
    }
}
