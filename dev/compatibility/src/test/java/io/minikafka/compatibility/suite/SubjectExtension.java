package io.minikafka.compatibility.suite;

import io.minikafka.compatibility.suite.Expectations.Kind;
import java.util.regex.Pattern;
import org.junit.jupiter.api.extension.AfterTestExecutionCallback;
import org.junit.jupiter.api.extension.BeforeTestExecutionCallback;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.platform.engine.UniqueId;

/** Skips the tests that say nothing about the {@link Subject}, and fails a test of our clients that has not called one. */
public final class SubjectExtension
        implements ExecutionCondition, BeforeTestExecutionCallback, AfterTestExecutionCallback {
    /** A test that is skipped for this reason has no outcome. */
    static final String REPETITION = "Our consumer has one group protocol, so this repeats another test.";

    /** These tests of the producer have no variant for the other group protocol. */
    private static final Pattern ONLY_CLASSIC = Pattern.compile(".*TimeoutError.*DoesNotExist");

    private final Expectations expected = Expectations.load();
    private long callsBefore;

    @Override
    public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
        int invocation = TestId.invocationOf(UniqueId.parse(context.getUniqueId()));
        if (invocation == 0 || context.getTestMethod().isEmpty()) {
            return ConditionEvaluationResult.enabled("Each invocation is judged by itself.");
        }
        if (Subject.CURRENT == Subject.CLIENTS
                && PlainNames.of(context).contains("groupProtocol=classic")
                && !ONLY_CLASSIC
                        .matcher(context.getRequiredTestMethod().getName())
                        .matches()) {
            return ConditionEvaluationResult.disabled(REPETITION);
        }
        return expected.of(new TestId(
                        context.getRequiredTestClass().getSimpleName(),
                        context.getRequiredTestMethod().getName(),
                        invocation))
                .filter(entry -> entry.kind() == Kind.NOT_APPLICABLE)
                .map(entry -> ConditionEvaluationResult.disabled(entry.reason()))
                .orElse(ConditionEvaluationResult.enabled("It is applicable."));
    }

    @Override
    public void beforeTestExecution(ExtensionContext context) {
        callsBefore = Replacements.calls();
    }

    @Override
    public void afterTestExecution(ExtensionContext context) {
        if (Subject.CURRENT == Subject.CLIENTS && Replacements.calls() == callsBefore) {
            throw new AssertionError("the test has called none of our clients");
        }
    }
}
