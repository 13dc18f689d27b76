package io.minikafka.broker.tool;

import io.minikafka.broker.log.recovery.LogRepair;
import io.minikafka.broker.metadata.TopicNames;
import io.minikafka.broker.storage.FileSystem;
import io.minikafka.broker.storage.FolderOwner;
import io.minikafka.broker.tool.dump.BrokerLock;
import io.minikafka.common.text.StandardStreams;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The command {@code accept-loss}, with which an operator gives up the damaged records in the log of a coordinator. */
public final class AcceptLoss {
    private static final String ONLY_COPY = "--only-copy";
    private static final String USAGE = """
            Usage: mini-kafka broker accept-loss [--only-copy] [--dry-run] [-y | --yes] DIRECTORY
            Accepts the loss of damaged or missing records in one partition of __consumer_offsets, __transaction_state or
            __schemas, so that its coordinator loads the remaining records. DIRECTORY is the partition's, such as
            data/broker-1/__consumer_offsets-3. The broker has to be stopped. In a cluster, --only-copy confirms
            that no other broker has an intact replica. --dry-run shows what would be lost, and changes nothing.
            It asks first; a script needs --yes.""";

    private AcceptLoss() {}

    /** Returns the exit status. */
    public static int run(String[] args, PrintStream out, PrintStream err) {
        boolean hasPerson = StandardStreams.isTerminal(0) && StandardStreams.isTerminal(2);
        return run(args, hasPerson ? Optional.of(System.in) : Optional.empty(), out, err);
    }

    /** @param terminal empty if nobody would see a question or could answer it */
    static int run(String[] args, Optional<InputStream> terminal, PrintStream out, PrintStream err) {
        List<String> rest = new ArrayList<>(List.of(args));
        if (rest.contains("--help") || rest.contains("-h")) {
            out.println(USAGE);
            return 0;
        }
        boolean isOnlyCopy = rest.remove(ONLY_COPY);
        boolean isDryRun = rest.remove("--dry-run");
        boolean isConfirmed = rest.removeAll(List.of("-y", "--yes"));
        if (rest.size() != 1 || rest.get(0).startsWith("-")) {
            err.println(USAGE);
            return ExitStatus.USAGE;
        }
        try {
            Path partition = Path.of(rest.get(0)).toAbsolutePath().normalize();
            requireStoppedCoordinator(partition);
            if (!isOnlyCopy && !Files.exists(partition.resolveSibling("topics.json"))) {
                throw new IOException(partition + " belongs to a cluster. If another broker has an intact replica,"
                        + " delete this directory instead, and nothing is lost. Otherwise add " + ONLY_COPY);
            }
            if (isDryRun) {
                List<String> losses = new LogRepair(FileSystem.local(), partition).preview();
                losses.forEach(out::println);
                out.println(losses.isEmpty() ? undamaged(partition) : "Nothing was changed.");
                return 0;
            }
            if (!isConfirmed) {
                ask(partition, terminal, err);
                requireStoppedCoordinator(partition); // a broker may have started while the question was open
            }
            repair(partition, out);
            return 0;
        } catch (IOException e) {
            err.println(LogRepair.COMMAND + ": " + (e.getClass() == IOException.class ? e.getMessage() : e));
            return ExitStatus.FAILED;
        }
    }

    private static void requireStoppedCoordinator(Path partition) throws IOException {
        if (!Files.isDirectory(partition)
                || !Files.exists(partition.resolveSibling("meta.json"))
                || !TopicNames.isInternal(
                        String.valueOf(partition.getFileName()).replaceFirst("-\\d+$", ""))) {
            throw new IOException(partition
                    + " is not the directory of a partition of __consumer_offsets, __transaction_state or __schemas");
        }
        if (BrokerLock.isHeld(partition.getParent())) {
            throw new IOException("a broker runs on " + partition.getParent() + "; stop it first");
        }
    }

    /** Returns if the user agrees, or if nothing would be lost. */
    private static void ask(Path partition, Optional<InputStream> terminal, PrintStream err) throws IOException {
        List<String> losses = new LogRepair(FileSystem.local(), partition).preview();
        if (losses.isEmpty()) {
            return;
        }
        losses.forEach(err::println);
        InputStream person =
                terminal.orElseThrow(() -> new IOException("--yes gives up these records; nothing was changed"));
        err.print("Give up these records? [y/N] ");
        err.flush();
        String answer = StandardStreams.readLine(person).orElse("");
        if (!answer.strip().matches("(?i)y|yes")) {
            throw new IOException("nothing was changed");
        }
    }

    private static String undamaged(Path partition) {
        return "Nothing in " + partition + " is damaged.";
    }

    private static void repair(Path partition, PrintStream out) throws IOException {
        List<String> changes = new LogRepair(FileSystem.local(), partition).run();
        FolderOwner.takeOver(partition, 1);
        changes.forEach(out::println);
        out.println(
                changes.isEmpty()
                        ? undamaged(partition)
                        : "Start the broker. What the lost records had changed is in its earlier state again.");
    }
}
