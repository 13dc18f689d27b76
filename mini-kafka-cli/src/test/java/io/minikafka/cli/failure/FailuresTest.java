package io.minikafka.cli.failure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.config.ConfigException;
import io.minikafka.common.config.Key;
import io.minikafka.common.config.Parser;
import io.minikafka.common.config.Settings;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.error.ErrorDetail;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

final class FailuresTest {
    @Test
    void aFileErrorStatesItsReason() {
        AccessDeniedException denied = new AccessDeniedException("/home/ann");

        assertThat(Failures.of(denied)).hasMessage("/home/ann: this user has no permission");
        assertThat(Failures.of(new UncheckedIOException(denied))).hasMessage("/home/ann: this user has no permission");
        assertThat(Failures.of(new FileSystemException("/a", null, "Read-only")))
                .hasMessage("/a: Read-only");
    }

    @ParameterizedTest
    @CsvSource({
        "NETWORK_EXCEPTION, 3",
        "REQUEST_TIMED_OUT, 3",
        "UNKNOWN_TOPIC_OR_PARTITION, 4",
        "GROUP_ID_NOT_FOUND, 4",
        "NON_EMPTY_GROUP, 1",
        "INVALID_CONFIG, 1"
    })
    void theBrokersCodeDecidesTheExitCode(ErrorCode code, int exitCode) {
        CliException told = Failures.of(new CompletionException(new BrokerException(code, "topic orders")));

        assertThat(told.exitCode()).isEqualTo(exitCode);
        assertThat(told).hasMessage("topic orders (" + code + ")");
        assertThat(told.next()).isNotEmpty();
    }

    @ParameterizedTest
    @EnumSource(ErrorCode.class)
    void everyFailureIsOneLine(ErrorCode code) {
        CliException told = Failures.of(new BrokerException(code, "first line\n  second line"));

        assertThat(told).hasMessage("first line; second line (" + code + ")");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "max.request.size | --set max.request.size=BYTES",
                "buffer.memory | --set buffer.memory=BYTES",
                "max.message.bytes | configs set TOPIC max.message.bytes=BYTES"
            })
    void theAdviceForALargeRecordNamesTheLimitThatItExceeds(String setting, String advice) {
        assertThat(Failures.of(new BrokerException(ErrorCode.MESSAGE_TOO_LARGE, "too large")
                                .with(ErrorDetail.SETTING, setting))
                        .next())
                .contains(advice);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "ann | READ | TOPIC | orders | DESCRIBE | ann read orders",
                "ann | DESCRIBE | TOPIC | orders | WRITE | ann write orders",
                "ann | DESCRIBE_CONFIGS | TOPIC | orders | ALTER_CONFIGS | ann alter-configs orders",
                "ann | DESCRIBE_CONFIGS | TOPIC | orders | DESCRIBE | ann describe-configs orders",
                "ann | DESCRIBE_CONFIGS | TOPIC | orders | READ | ann describe-configs orders",
                "ann | DESCRIBE | TOPIC | orders | ALTER_CONFIGS | ann describe orders",
                "O'Neil | READ | TOPIC | orders | DESCRIBE | 'O'\\''Neil' read orders",
                "ann | DESCRIBE | GROUP | my group | READ | ann read --group 'my group'",
                "CN=ann, O=a | DESCRIBE | CLUSTER | kafka-cluster | READ | 'CN=ann, O=a' describe --cluster",
                "ann | IDEMPOTENT_WRITE | CLUSTER | kafka-cluster | READ | ann write orders"
            })
    void theAdviceForAMissingPermissionIsTheCommandThatGivesIt(
            String user, String operation, String type, String name, AclOperation purpose, String arguments) {
        BrokerException cause = refusal("other words", user, operation, type, name);

        CliException told = Failures.of(
                new BrokerException(cause.code(), "failed", cause).with(ErrorDetail.TOPIC, "orders"), purpose);

        assertThat(told.next()).isEqualTo("mini-kafka acls add " + arguments + " allows it");
    }

    @ParameterizedTest
    @CsvSource({
        "describe, DESCRIBE, WRITE, write",
        "describe, DESCRIBE, ALTER_CONFIGS, describe",
        "describe configs of, DESCRIBE_CONFIGS, ALTER_CONFIGS, alter configs of",
        "describe configs of, DESCRIBE_CONFIGS, READ, describe configs of"
    })
    void aRefusalNamesThePermissionThatTheCommandNeedsLater(
            String words, String operation, AclOperation purpose, String named) {
        BrokerException refusal =
                refusal("no permission to " + words + " topic orders", "ann", operation, "TOPIC", "orders");

        assertThat(Failures.of(refusal, purpose)).hasMessageStartingWith("no permission to " + named + " topic orders");
    }

    private static BrokerException refusal(String message, String user, String operation, String type, String name) {
        return new BrokerException(ErrorCode.TOPIC_AUTHORIZATION_FAILED, message)
                .with(ErrorDetail.PRINCIPAL, "User:" + user)
                .with(ErrorDetail.OPERATION, operation)
                .with(ErrorDetail.RESOURCE_TYPE, type)
                .with(ErrorDetail.RESOURCE, name);
    }

    /** Who has that permission can give himself all others, so it is nothing to add on the way. */
    @Test
    void whatOnlyAdministratorsMayDoNeedsAnotherLogin() {

        assertThat(Failures.of(refusal("other words", "ann", "ALTER", "CLUSTER", "kafka-cluster"))
                        .next())
                .isEqualTo("mini-kafka login --user admin logs in as an administrator");
    }

    @ParameterizedTest
    @CsvSource({"KAFKA_INVALID_REQUEST, security.protocol", "ILLEGAL_SASL_STATE, ''", "SASL_AUTHENTICATION_FAILED, ''"})
    void whoIsNotLoggedInIsToldHow(ErrorCode code, String setting) {
        CliException told = Failures.of(new BrokerException(code, "refused").with(ErrorDetail.SETTING, setting));

        assertThat(told.next()).startsWith("mini-kafka login ");
        assertThat(Failures.isAboutLogin(told)).isTrue();
    }

    @Test
    void aTimeoutCountsAsTheFailureOfTheLastAttempt() {
        BrokerException full = new BrokerException(ErrorCode.KAFKA_STORAGE_ERROR, "No space left");

        CliException told = Failures.of(new BrokerException(ErrorCode.REQUEST_TIMED_OUT, "not acknowledged", full));

        assertThat(told.exitCode()).isEqualTo(ExitCode.FAILED);
        assertThat(told.next()).contains("doctor");
    }

    @Test
    void wrongSettingsAreWrongUse() {
        assertThat(Failures.of(new ConfigException("acks is 7")).exitCode()).isEqualTo(ExitCode.USAGE);
    }

    @Test
    void theAdviceForAWrongTimeIsHowToWriteOne() {
        ConfigException wrong = catchThrowableOfType(
                ConfigException.class,
                () -> Settings.parse(
                        List.of(new Key<>("retention.ms", "1", Parser.int32(0, 9), "A time")),
                        Map.of("retention.ms", "7days")));

        assertThat(Failures.of(wrong).next()).contains("7d");
        assertThat(Failures.of(wrong.refusal("topic orders")).next()).contains("7d");
    }

    @Test
    void anUnexpectedExceptionIsOneLineAndKeepsItsCause() {
        NullPointerException bug = new NullPointerException();

        CliException told = Failures.of(bug);

        assertThat(told).hasMessage("NullPointerException").hasCause(bug);
        assertThat(told.exitCode()).isEqualTo(ExitCode.FAILED);
        assertThat(told.next()).contains("--verbose");
    }
}
