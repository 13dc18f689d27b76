package io.minikafka.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import javax.tools.ToolProvider;

/**
 * A broker whose metadata log does not get past one step, so that a test can kill it exactly there. The program is a text, because only
 * the quorum's module compiles against Ratis.
 */
final class HeldBroker {
    /** Begins the line that a broker prints at the step. The bytes of the entry follow, if there is one. */
    static final String HELD = "held at ";

    /** Begins the line with the ids of the voters after the change, which a broker prints before it is held at an entry. */
    static final String VOTERS = "held with voters ";

    /** The line of a broker that has won an election. */
    static final String ELECTED = "elected now";

    /** The founder has a log, but has not written an entry. */
    static final String FOUNDING = "founding";

    /** A new voter gets its first snapshot. */
    static final String SNAPSHOT = "snapshot";

    /** Elections take place, but no follower acknowledges a snapshot or an entry that names voters. */
    static final String EVERY_STEP = "every";

    static final String NO_STEP = "none";

    private static final String PROGRAM = """
            import java.util.HexFormat;
            import java.util.concurrent.locks.LockSupport;
            import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
            import org.apache.ratis.proto.RaftProtos.LogEntryProto;
            import org.apache.ratis.util.CodeInjectionForTesting;

            public class Held {
                static final String STEP = System.getProperty("step");
                static final ThreadLocal<LogEntryProto> RECEIVED = new ThreadLocal<>();
                static volatile boolean held;

                public static void main(String[] args) {
                    hook("LeaderState.placeholder", details -> {
                        System.err.println("elected now");
                        while (STEP.equals("founding")) {
                            System.err.println("held at ");
                            LockSupport.park();
                        }
                    });
                    hook("RaftServerImpl.installSnapshot", details -> {
                        if (STEP.equals("snapshot") || STEP.equals("every")) {
                            hold(new byte[0]);
                        }
                    });
                    hook("RaftServerImpl.requestVote", details -> {});
                    hook("RaftServerImpl.appendEntries", details -> RECEIVED.set(
                            ((AppendEntriesRequestProto) details[1])
                                    .getEntriesList().stream().filter(Held::isStep).findFirst().orElse(null)));
                    hook("RaftServerImpl.appendEntries.logComplete", details -> {
                        if (RECEIVED.get() != null) {
                            var ids = RECEIVED.get().getConfigurationEntry().getPeersList().stream()
                                    .map(peer -> peer.getId().toStringUtf8());
                            System.err.println("held with voters " + String.join(" ", ids.toList()));
                            hold(RECEIVED.get().toByteArray());
                        }
                    });
                    io.minikafka.broker.Main.main(args);
                }

                static boolean isStep(LogEntryProto entry) {
                    var voters = entry.getConfigurationEntry();
                    return entry.hasConfigurationEntry()
                            && (STEP.equals("every") || STEP.equals(voters.getOldPeersCount() + ">" + voters.getPeersCount()));
                }

                static void hold(byte[] entry) {
                    held = true;
                    System.err.println("held at " + HexFormat.of().formatHex(entry));
                    throw new IllegalStateException("the test holds this voter");
                }

                static void hook(String point, java.util.function.Consumer<Object[]> code) {
                    CodeInjectionForTesting.put(point, (self, other, details) -> {
                        if (!self.toString().startsWith("-")) { // the voters of the rehearsal
                            if (held) {
                                throw new IllegalStateException("the test holds this voter");
                            }
                            code.accept(details);
                        }
                        return true;
                    });
                }
            }
            """;

    private final Path classes;

    HeldBroker(Path folder) throws IOException {
        classes = Files.createDirectories(folder.resolve("held"));
        Path source = Files.writeString(classes.resolve("Held.java"), PROGRAM);
        String classPath = System.getProperty("java.class.path");
        assertThat(ToolProvider.getSystemJavaCompiler()
                        .run(null, null, null, "-proc:none", "-cp", classPath, source.toString()))
                .isZero();
    }

    /** The entry that names the voters before and after a change. */
    static String joint(int before, int after) {
        return before + ">" + after;
    }

    /** The entry that completes the change. */
    static String last(int after) {
        return joint(0, after);
    }

    /** @param broker what {@code java} needs to run a broker; it ends with the class path and the main class */
    List<String> program(List<String> broker, String step) {
        List<String> words = new ArrayList<>(broker.subList(0, broker.size() - 2));
        words.addAll(List.of(broker.get(broker.size() - 2) + File.pathSeparator + classes, "-Dstep=" + step, "Held"));
        return words;
    }
}
