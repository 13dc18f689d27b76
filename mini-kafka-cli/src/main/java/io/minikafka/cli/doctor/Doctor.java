package io.minikafka.cli.doctor;

import io.minikafka.cli.connection.ClientCommand;
import io.minikafka.cli.connection.Session;
import io.minikafka.cli.doctor.Finding.Level;
import io.minikafka.cli.failure.CliException;
import io.minikafka.cli.failure.ExitCode;
import io.minikafka.cli.failure.Failures;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code doctor}. */
@Command(
        name = "doctor",
        description = {
            "Looks for problems of a broker and says how to solve them. Checks the connection, versions, "
                    + "readiness, clock, disk, partitions, transactions, queues, consumer and streams groups, schemas, mirrors, the backup, ACLs and "
                    + "settings. On the broker's machine, it also checks the data directory and the limits of the "
                    + "operating system.",
            "The exit code is 1 if there is a problem, and 0 if there are only warnings."
        })
public final class Doctor extends ClientCommand {
    @Option(
            names = "--data-dir",
            paramLabel = "DIR",
            description = "Checks this data directory, even if its broker is not running. Default: the data directory "
                    + "of the broker.")
    private Path dataDir;

    @Override
    public Integer call() {
        streams.interrupts()
                .explain("stopped before all checks had run", "--timeout TIME limits each wait for a broker");
        List<Finding> findings = findings();
        findings.forEach(finding -> {
            if (common.json()) {
                printJson(finding);
            } else {
                print(finding);
            }
        });
        return findings.stream().anyMatch(finding -> finding.level() == Level.FAIL) ? ExitCode.FAILED : ExitCode.OK;
    }

    private List<Finding> findings() {
        List<Finding> findings = new ArrayList<>();
        try (Session session = new Session(common)) {
            BrokerChecks checks = new BrokerChecks(session, common);
            try {
                checks.addTo(findings);
            } finally { // a hanging disk may be the reason why the broker stops answering
                if (!findings.isEmpty()) {
                    findings.addAll(HangingDiskCheck.findings(session));
                }
            }
            if (!checks.isCutOff()) {
                findings.addAll(new TopicDefaultsCheck(session).findings(findings));
            }
            findings.addAll(new LocalChecks(session, common, dataDir, checks.brokerId()).findings());
        } catch (CliException e) {
            boolean answeredBefore = !findings.isEmpty() && e.exitCode() == ExitCode.UNREACHABLE;
            String todo = answeredBefore ? "solve what is named above; else the broker's log says more" : e.next();
            if (findings.isEmpty() && Failures.isAboutTls(e)) {
                new HttpChecks(common).invalidCertificate().ifPresent(findings::add);
            }
            findings.add(Finding.fail("broker", e.getMessage(), todo));
            if (dataDir != null) {
                findings.addAll(FolderChecks.findings(dataDir));
                findings.add(FolderChecks.disk(dataDir));
            }
        }
        return findings;
    }

    private void print(Finding finding) {
        // Scripts know this check by its name in JSON.
        String check = finding.check().equals("folder") ? "directory" : finding.check();
        String word = String.format(
                "%-4s", finding.level() == Level.OK ? "ok" : finding.level().name());
        streams.say(word + "  " + String.format("%-12s", check) + "  " + finding.found());
        if (!finding.todo().isEmpty()) {
            streams.say(" ".repeat(20) + "-> " + finding.todo());
        }
    }

    private void printJson(Finding finding) {
        streams.out().jsonObject(out -> {
            out.writeStringField("check", finding.check());
            out.writeStringField("level", finding.level().name().toLowerCase(Locale.ROOT));
            out.writeStringField("found", finding.found());
            out.writeStringField("todo", finding.todo());
        });
    }
}
