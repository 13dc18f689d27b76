package io.minikafka.cli.mirror;

import io.minikafka.cli.connection.SourceConfigFile;
import io.minikafka.cli.failure.CliException;
import io.minikafka.cli.terminal.SafeText;
import io.minikafka.common.config.SizeText;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The options that {@code create} sets and {@code resume} changes. */
final class SourceOptions {
    @Spec(Spec.Target.MIXEE)
    private CommandSpec command;

    @Option(
            names = "--source-config",
            paramLabel = "FILE",
            description =
                    "File with the settings of a Kafka client for the source: TLS, user and password. The keystores that"
                            + " it names are read on this machine.")
    private Path file;

    @Option(
            names = "--rate",
            paramLabel = "SIZE",
            description = "Maximum bytes per second that each broker copies, such as 50MB; 0 for no limit.")
    private String rate;

    Optional<Map<String, String>> config() {
        return Optional.ofNullable(file).map(path -> SourceConfigFile.read(path, this::warn));
    }

    private void warn(List<String> ignored) {
        String text = ": ignoring " + String.join(", ", ignored) + " in " + file + ": without effect on this mirror";
        command.commandLine().getErr().println(SafeText.of(command.qualifiedName() + text));
    }

    Optional<Long> bytesPerSecond() {
        if (rate == null || rate.matches("[0-9]{1,18}")) {
            return Optional.ofNullable(rate).map(Long::valueOf);
        }
        String allowed = "allowed: a number of bytes, or " + SizeText.EXAMPLES;
        return Optional.of(SizeText.parse(rate.replaceFirst("/s$", ""))
                .orElseThrow(() -> CliException.usage("--rate is '" + rate + "'", allowed)));
    }
}
