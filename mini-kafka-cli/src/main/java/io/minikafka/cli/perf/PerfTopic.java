package io.minikafka.cli.perf;

import io.minikafka.admin.NewTopic;
import io.minikafka.cli.connection.CommonOptions;
import io.minikafka.cli.connection.Session;
import io.minikafka.cli.failure.CliException;
import io.minikafka.cli.failure.ExitCode;
import io.minikafka.cli.terminal.Interrupts;
import io.minikafka.common.acl.AclOperation;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The topic of a measurement. */
final class PerfTopic {
    @Parameters(paramLabel = "TOPIC", description = "The topic. It keeps the records that are written.")
    private String name;

    @Option(names = "--create", description = "Creates the topic if it does not exist.")
    private boolean create;

    String name() {
        return name;
    }

    /** What an interrupted measurement that writes says. */
    CliException interruptedWriting() {
        return Interrupts.stopped(
                "the measurement was interrupted, and " + name + " keeps the records that were written",
                "--records N makes it shorter");
    }

    /**
     * Returns the number of partitions. Creates the topic if the user wants it.
     *
     * @param purpose what is measured
     */
    int require(CommonOptions common, AclOperation purpose) {
        try (Session session = new Session(common, purpose)) {
            try {
                return session.topic(name).partitions().size();
            } catch (CliException e) {
                if (e.exitCode() != ExitCode.NOT_FOUND) {
                    throw e;
                }
                if (!create) {
                    throw e.withNext("--create creates it");
                }
                session.get(session.admin().createTopic(new NewTopic(name)));
                return session.topic(name).partitions().size();
            }
        }
    }
}
