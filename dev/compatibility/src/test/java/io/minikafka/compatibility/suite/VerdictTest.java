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
                "fails: why\n A#a[2] => boom\n B#a[7] => boom\nnot applicable: why\n A#b",
                "PASSED A#a[1] ",
                "FAILED A#a[2] boom",
                "SKIPPED A#b[1] why");

        assertThat(verdict.counts())
                .isEqualTo("1 passed, 1 expected failures, 0 that may fail, 1 not applicable, 0 unexpected");
    }

    @Test
    void anUnexpectedPassFailureOrSkipIsAProblem() {
        Verdict verdict =
                judge("fails: why\n A#b => boom", "FAILED A#a[1] boom", "SKIPPED A#a[2] off", "PASSED A#b[1] ");

        assertThat(verdict.problems())
                .containsExactly(
                        "unexpectedly FAILED A#a[1] boom",
                        "unexpectedly SKIPPED A#a[2] off",
                        "unexpectedly PASSED A#b[1] ");
    }

    @Test
    void aFailureWithAnotherMessageIsAProblem() {
        Verdict verdict = judge(
                "fails: why\n A#a => boom\nmay fail: why\n A#b => <1> ==> <2>",
                "FAILED A#a[1] no cluster",
                "FAILED A#b[1] <1>");

        assertThat(verdict.problems())
                .containsExactly(
                        "unexpectedly FAILED A#a[1] no cluster; expected.txt has \"boom\"",
                        "unexpectedly FAILED A#b[1] <1>; expected.txt has \"<1> ==> <2>\"");
    }

    @Test
    void aTestThatMayFailHasToRunAndNeverCountsAsPassed() {
        Verdict verdict =
                judge("may fail: why\n A => boom", "PASSED A#a[1] ", "FAILED A#a[2] a boom at 7", "SKIPPED A#b[1] off");

        assertThat(verdict.counts())
                .isEqualTo("0 passed, 0 expected failures, 2 that may fail, 0 not applicable, 1 unexpected");
        assertThat(verdict.problems()).containsExactly("unexpectedly SKIPPED A#b[1] off");
    }

    @Test
    void exactlyTheTestsThatRunNeedAMessage() {
        assertThatThrownBy(() -> judge("fails: why\n A")).hasMessage("expected.txt lists A without \"=> MESSAGE\"");
        assertThatThrownBy(() -> judge("may fail: why\n A => ")).hasMessageContaining("without");
        assertThatThrownBy(() -> judge("not applicable: why\n A => boom")).hasMessageContaining("it does not run");
    }

    @Test
    void aTestWithoutAnOutcomeIsAProblem() {
        assertThat(judge("", "PASSED A#a[1] ").problems()).containsExactly("A#b did not run");
    }

    @Test
    void anEntryThatNamesNoTestIsAProblemAlsoOutsideTheChosenTests() {
        Verdict verdict = judge("fails: why\n A#a[2] => x\n B#gone => x\n C => x", "PASSED A#a[1] ", "PASSED A#b[1] ");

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
        assertThatThrownBy(() -> judge("fails: why\n A#a => x\nnot applicable: why\n A"))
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
