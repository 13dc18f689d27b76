package io.minikafka.cli.failure;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.config.ConfigException;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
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
                "allowed: max.request.size 1000 (buffer.memory is 2000) | --set max.request.size=BYTES",
                "allowed: buffer.memory 1000 (max.request.size is 2000) | --set buffer.memory=BYTES",
                "allowed: 1000 bytes (max.message.bytes)                | configs set TOPIC max.message.bytes=BYTES"
            })
    void theAdviceForALargeRecordNamesTheLimitThatItExceeds(String message, String advice) {
        assertThat(Failures.of(new BrokerException(ErrorCode.MESSAGE_TOO_LARGE, message))
                        .next())
                .contains(advice);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "User:ann has no permission to read topic orders        | DESCRIBE      | read topic orders        | ann read orders",
                "User:ann has no permission to describe topic orders    | WRITE         | write topic orders       | ann write orders",
                "User:ann has no permission to describe configs of topic orders | ALTER_CONFIGS | alter configs of topic orders | ann alter-configs orders",
                "User:ann has no permission to describe configs of topic orders | DESCRIBE | describe configs of topic orders | ann describe-configs orders",
                "User:ann has no permission to describe configs of topic orders | READ | describe configs of topic orders | ann describe-configs orders",
                "User:ann has no permission to describe topic orders    | ALTER_CONFIGS | describe topic orders    | ann describe orders",
                "User:O'Neil has no permission to read topic orders     | DESCRIBE      | read topic orders        | 'O'\\''Neil' read orders",
                "User:ann has no permission to describe group my group  | READ          | read group my group      | ann read --group 'my group'",
                "User:CN=ann, O=a has no permission to describe cluster kafka-cluster | READ | describe cluster kafka-cluster | 'CN=ann, O=a' describe --cluster",
                "1 record for topic orders partition 0 failed: User:ann has no permission to write to any topic | READ | write to any topic | ann write orders"
            })
    void theAdviceForAMissingPermissionIsTheCommandThatGivesIt(
            String message, AclOperation purpose, String named, String arguments) {
        CliException told = Failures.of(new BrokerException(ErrorCode.TOPIC_AUTHORIZATION_FAILED, message), purpose);

        assertThat(told.getMessage()).endsWith(" has no permission to " + named + " (TOPIC_AUTHORIZATION_FAILED)");
        assertThat(told.next()).isEqualTo("mini-kafka acls add " + arguments + " allows it");
    }

    /** Who has that permission can give himself all others, so it is nothing to add on the way. */
    @Test
    void whatOnlyAdministratorsMayDoNeedsAnotherLogin() {
        String message = "User:ann has no permission to alter cluster kafka-cluster";

        assertThat(Failures.of(new BrokerException(ErrorCode.CLUSTER_AUTHORIZATION_FAILED, message))
                        .next())
                .isEqualTo("mini-kafka login --user admin logs in as an administrator");
    }

    @ParameterizedTest
    @CsvSource({
        "KAFKA_INVALID_REQUEST, this broker requires TLS: set security.protocol=SSL",
        "ILLEGAL_SASL_STATE, log in first",
        "SASL_AUTHENTICATION_FAILED, the password is wrong"
    })
    void whoIsNotLoggedInIsToldHow(ErrorCode code, String message) {
        CliException told = Failures.of(new BrokerException(code, message));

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
        ConfigException wrong = new ConfigException("retention.ms is \"7days\"; allowed: integer from -1");

        assertThat(Failures.of(wrong).next()).contains("7d");
        assertThat(Failures.of(new BrokerException(ErrorCode.INVALID_CONFIG, wrong.getMessage()))
                        .next())
                .contains("7d");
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
