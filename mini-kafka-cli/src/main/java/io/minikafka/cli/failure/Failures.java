package io.minikafka.cli.failure;

import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.config.ConfigException;
import io.minikafka.common.config.SettingText;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.error.ErrorDetail;
import io.minikafka.common.text.TextException;
import io.minikafka.common.tls.TlsRefusal;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Turns each failure into a {@link CliException}: one line that says what is wrong, and the next thing to try. */
public final class Failures {
    private static final String DOCTOR = "mini-kafka doctor looks for the cause";
    private static final String LOGIN = "mini-kafka login saves user, password and certificate for further commands;"
            + " with --data-dir DIR, it finds them in the data directory of a broker on this machine";
    private static final String MECHANISM =
            "mini-kafka login --user USER --mechanism NAME saves a login with an allowed"
                    + " mechanism; a user of a listener's JAAS line or file needs PLAIN";
    private static final String TOKEN =
            "get a valid token with mini-kafka login --issuer URL, or name its file or provider in"
                    + " sasl.oauthbearer.token.endpoint.url of --command-config FILE";
    private static final String RENEW =
            "the broker's certificate has expired or is not valid yet: renew it, or correct this machine's clock";
    private static final Map<Class<?>, String> FILE_REASONS = Map.of(
            AccessDeniedException.class, "this user has no permission",
            NoSuchFileException.class, "no such file or directory",
            FileAlreadyExistsException.class, "a file with this name exists",
            NotDirectoryException.class, "not a directory",
            DirectoryNotEmptyException.class, "the directory is not empty");

    private Failures() {}

    public static CliException of(Throwable thrown) {
        return of(thrown, AclOperation.DESCRIBE);
    }

    /**
     * As {@link #of(Throwable)}, for a command that first describes what it uses.
     *
     * @param purpose what the command does with a topic or group. Whoever may do that may also describe it, so a refusal names this
     */
    public static CliException of(Throwable thrown, AclOperation purpose) {
        Throwable failure = thrown;
        while ((failure instanceof ExecutionException || failure instanceof CompletionException)
                && failure.getCause() != null) {
            failure = failure.getCause();
        }
        return switch (failure) {
            case CliException own -> own;
            case BrokerException refused -> ofBroker(reason(refused), refused, purpose);
            case TextException text -> new CliException(ExitCode.USAGE, line(text), "", text);
            case ConfigException wrong ->
                new CliException(ExitCode.USAGE, line(wrong), aboutSettings(wrong.setting()), wrong);
            default -> {
                Throwable cause = failure instanceof UncheckedIOException ? failure.getCause() : failure;
                String message = cause instanceof FileSystemException file ? withReason(file) : line(failure);
                yield new CliException(ExitCode.FAILED, message, "--verbose prints the stack trace", failure);
            }
        };
    }

    /** The result of the call; empty if the broker refuses it with this code. */
    public static <T> Optional<T> unless(ErrorCode code, Supplier<T> call) {
        try {
            return Optional.of(call.get());
        } catch (CliException e) {
            if (e.hasCode(code)) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /** Java gives the most common reasons only by the exception's class. */
    private static String withReason(FileSystemException failure) {
        return failure.getReason() != null
                ? line(failure)
                : line(failure) + ": "
                        + FILE_REASONS.getOrDefault(
                                failure.getClass(), failure.getClass().getSimpleName());
    }

    /** A client retries until its time is up. What matters then is why the last attempt failed. */
    private static ErrorCode reason(BrokerException failure) {
        return failure.code() == ErrorCode.REQUEST_TIMED_OUT && failure.getCause() instanceof BrokerException
                ? ((BrokerException) failure.getCause()).code()
                : failure.code();
    }

    private static CliException ofBroker(ErrorCode reason, BrokerException failure, AclOperation purpose) {
        return switch (reason) {
            case NETWORK_EXCEPTION, REQUEST_TIMED_OUT, LEADER_NOT_AVAILABLE ->
                as(ExitCode.UNREACHABLE, failure, DOCTOR);
            case UNKNOWN_TOPIC_OR_PARTITION ->
                as(ExitCode.NOT_FOUND, failure, "mini-kafka topics list shows all topics");
            case GROUP_ID_NOT_FOUND -> as(ExitCode.NOT_FOUND, failure, "mini-kafka groups list shows all groups");
            case SUBJECT_NOT_FOUND, VERSION_NOT_FOUND, SCHEMA_NOT_FOUND ->
                as(ExitCode.NOT_FOUND, failure, "mini-kafka schemas list shows all subjects, or the versions of one");
            case RESOURCE_NOT_FOUND ->
                as(
                        ExitCode.NOT_FOUND,
                        failure,
                        "mini-kafka users list shows all users, mini-kafka tokens list all tokens");
            case TOPIC_AUTHORIZATION_FAILED,
                    GROUP_AUTHORIZATION_FAILED,
                    CLUSTER_AUTHORIZATION_FAILED,
                    TRANSACTIONAL_ID_AUTHORIZATION_FAILED ->
                as(
                        ExitCode.FAILED,
                        MissingPermission.named(line(failure), failure, purpose),
                        MissingPermission.advice(failure, purpose),
                        failure);
            default -> as(ExitCode.FAILED, failure, advice(reason, failure));
        };
    }

    private static String advice(ErrorCode reason, BrokerException failure) {
        return switch (reason) {
            case INCOMPATIBLE_SCHEMA -> "mini-kafka schemas set SUBJECT --compatibility LEVEL changes the rule";
            case TOPIC_ALREADY_EXISTS -> "mini-kafka topics describe shows it, --if-not-exists accepts it";
            case NON_EMPTY_GROUP ->
                ErrorDetail.QUEUE.of(failure).isPresent()
                        ? "mini-kafka queues delete removes the queue"
                        : "stop its members; mini-kafka groups describe shows them";
            case INVALID_CONFIG -> aboutSettings(ErrorDetail.SETTING.of(failure));
            case MESSAGE_TOO_LARGE ->
                higherLimit(ErrorDetail.SETTING.of(failure).orElse(""));
            case KAFKA_STORAGE_ERROR -> DOCTOR;
            case SASL_AUTHENTICATION_FAILED, ILLEGAL_SASL_STATE -> aboutRefusal(failure);
            case UNSUPPORTED_SASL_MECHANISM ->
                ErrorDetail.MECHANISMS.of(failure).equals(Optional.of("OAUTHBEARER")) ? TOKEN : MECHANISM;
            case KAFKA_INVALID_REQUEST -> wantsTls(failure) ? LOGIN : "";
            case INVALID_RECORD -> "mini-kafka configs show TOPIC shows what the topic accepts";
            default -> "";
        };
    }

    /** Whether the broker wants a login or another one. */
    public static boolean isAboutLogin(CliException failure) {
        return List.of(LOGIN, MECHANISM, TOKEN).contains(failure.next())
                || (failure.getCause() instanceof BrokerException cause
                        && reason(cause) == ErrorCode.SASL_AUTHENTICATION_FAILED);
    }

    /** Whether the broker wants TLS, or the command has rejected its certificate. */
    public static boolean isAboutTls(CliException failure) {
        return wantsTls(failure) || hasCause(failure, CertificateException.class);
    }

    private static boolean wantsTls(Throwable failure) {
        return ErrorDetail.SETTING.of(failure).equals(Optional.of("security.protocol"));
    }

    private static String aboutRefusal(BrokerException failure) {
        if (TlsRefusal.isByServer(failure)) {
            return "--command-config FILE gives a command its TLS settings; the broker's log names what it refuses";
        }
        return switch (ErrorDetail.LOGIN.of(failure).orElse("")) {
            case "token" -> TOKEN;
            case "provider" -> ""; // the client's own message has the remedy
            case "keys" -> "an administrator finds the cause with mini-kafka doctor";
            default -> isAboutValidity(failure) ? RENEW : LOGIN;
        };
    }

    private static boolean isAboutValidity(Throwable failure) {
        return hasCause(failure, CertificateExpiredException.class)
                || hasCause(failure, CertificateNotYetValidException.class);
    }

    private static boolean hasCause(Throwable failure, Class<? extends Throwable> type) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause).anyMatch(type::isInstance);
    }

    private static String aboutSettings(Optional<String> setting) {
        return setting.flatMap(SettingText::advice).orElse("docs/reference/settings.md lists all settings");
    }

    private static String higherLimit(String setting) {
        return switch (setting) {
            case "max.request.size", "buffer.memory" -> "--set " + setting + "=BYTES raises this limit of the producer";
            case "max.message.bytes" ->
                "mini-kafka configs set TOPIC max.message.bytes=BYTES raises this limit of the topic";
            default -> "";
        };
    }

    private static CliException as(int exitCode, BrokerException failure, String next) {
        return as(exitCode, line(failure), next, failure);
    }

    private static CliException as(int exitCode, String message, String next, BrokerException failure) {
        return new CliException(exitCode, message + " (" + failure.code() + ")", next, failure);
    }

    private static String line(Throwable failure) {
        String message = failure.getMessage();
        String text = message == null || message.isBlank() ? failure.getClass().getSimpleName() : message;
        return String.join("; ", text.lines().map(String::strip).toList());
    }
}
