package io.minikafka.broker;

import io.minikafka.broker.cluster.QuorumJar;
import io.minikafka.broker.config.BrokerConfig;
import io.minikafka.broker.config.CommandLineOptions;
import io.minikafka.broker.config.LogFormat;
import io.minikafka.broker.config.ValueOrigins;
import io.minikafka.broker.feature.bucket.restore.RestoreCommand;
import io.minikafka.broker.feature.bucket.restore.VerifyCommand;
import io.minikafka.broker.health.HeapGuard;
import io.minikafka.broker.log.recovery.LogRepair;
import io.minikafka.broker.start.BrokerReadiness;
import io.minikafka.broker.start.HeapNeed;
import io.minikafka.broker.start.ProcessAge;
import io.minikafka.broker.start.SecurityStart;
import io.minikafka.broker.start.StartFailure;
import io.minikafka.broker.tls.TlsConfig;
import io.minikafka.broker.tool.AcceptLoss;
import io.minikafka.broker.tool.ExitStatus;
import io.minikafka.broker.tool.LeaveCluster;
import io.minikafka.broker.tool.NewClusterKey;
import io.minikafka.broker.tool.ResetAdmin;
import io.minikafka.broker.tool.RotateClusterKey;
import io.minikafka.broker.tool.ToolProcess;
import io.minikafka.broker.tool.dump.DumpLog;
import io.minikafka.common.config.ConfigException;
import io.minikafka.common.config.SettingText;
import io.minikafka.common.rpc.NameCache;
import io.minikafka.common.text.Arguments;
import io.minikafka.common.text.StandardStreams;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The program: {@code java -jar mini-kafka-broker.jar --broker-id 1}. It prints one line to standard output when it is ready,
 * and logs to standard error. Its exit status is 2 for wrong options and 1 if it cannot start or go on. With the command
 * {@code dump-log} it runs {@link DumpLog} instead, and so on.
 */
public final class Main {

    private static final Duration STOP_LIMIT = Duration.ofSeconds(30);

    /** For handshakes of TLS: all that Java has, but for those with SHA-1 and SHA-224. */
    private static final String SIGNATURES =
            "ecdsa_secp256r1_sha256,ecdsa_secp384r1_sha384,ecdsa_secp521r1_sha512,ed25519,"
                    + "ed448,rsa_pss_rsae_sha256,rsa_pss_rsae_sha384,rsa_pss_rsae_sha512,rsa_pss_pss_sha256,rsa_pss_pss_sha384,"
                    + "rsa_pss_pss_sha512,rsa_pkcs1_sha256,rsa_pkcs1_sha384,rsa_pkcs1_sha512";

    private static final long STARTED_NANOS = System.nanoTime();

    private Main() {}

    public static void main(String[] args) {
        // Or a stranger could have the broker compute one handshake of TLS 1.2 after the other on a single connection.
        System.setProperty("jdk.tls.rejectClientInitiatedRenegotiation", "true");
        System.getProperties().putIfAbsent("jdk.tls.server.SignatureSchemes", SIGNATURES);
        // The broker has one certificate for all names. Java would refuse a client that asks for one such as kafka_1.
        System.getProperties().putIfAbsent("jdk.tls.server.disableExtensions", "server_name");
        // Netty notes where one buffer in 128 is made and freed, to find leaks. That took 2 to 3 % of an event loop's
        // time.
        System.getProperties().putIfAbsent("io.netty.leakDetection.samplingInterval", "4096");
        Optional<String> unreadable = Arguments.refusal(args);
        if (unreadable.isPresent()) {
            System.err.println("mini-kafka: " + unreadable.get());
            System.exit(ExitStatus.USAGE);
        }
        NameCache.shorten();
        String command = args.length == 0 ? "" : args[0];
        String[] rest = Arrays.copyOfRange(args, Math.min(1, args.length), args.length);
        int status = switch (command) {
            case DumpLog.COMMAND -> ToolProcess.interruptible(DumpLog.INTERRUPTED, () -> dumpLog(rest));
            case ResetAdmin.COMMAND -> ToolProcess.printing(ResetAdmin::run, rest);
            case LogRepair.COMMAND -> ToolProcess.printing(AcceptLoss::run, rest);
            case NewClusterKey.COMMAND -> ToolProcess.printing(NewClusterKey::run, rest);
            case RotateClusterKey.COMMAND -> ToolProcess.printing(RotateClusterKey::run, rest);
            case LeaveCluster.COMMAND ->
                ToolProcess.printing((words, out, err) -> LeaveCluster.run(words, out, err, QuorumJar::opener), rest);
            case RestoreCommand.COMMAND ->
                ToolProcess.interruptible(
                        RestoreCommand.INTERRUPTED, () -> ToolProcess.printing(RestoreCommand::run, rest));
            case VerifyCommand.COMMAND ->
                ToolProcess.interruptible(
                        VerifyCommand.INTERRUPTED, () -> ToolProcess.printing(VerifyCommand::run, rest));
            default -> run(args);
        };
        if (status >= 0) {
            System.exit(status);
        }
    }

    /** Does not write to {@link System#out}, which hides that its reader has gone. */
    private static int dumpLog(String[] args) {
        return DumpLog.run(args, new FileOutputStream(FileDescriptor.out), System.err);
    }

    /** Returns the exit status, or -1 if a broker has started and runs until the process ends. */
    private static int run(String[] args) {
        ValueOrigins origins = ValueOrigins.of(List.of());
        BrokerConfig config = null;
        // The subcommands share the parser of the options. They must refuse this one, because they would not obey it.
        String[] words =
                Arrays.stream(args).filter(word -> !word.equals("--check")).toArray(String[]::new);
        try {
            CommandLineOptions options = CommandLineOptions.parse(words);
            if (options.answer().isPresent()) {
                System.out.println(options.answer().get());
                return 0;
            }
            LogFormat.use(options.properties());
            options.notes().forEach(note -> LoggerFactory.getLogger(Main.class).info("{}", note));
            options.warnings()
                    .forEach(warning -> LoggerFactory.getLogger(Main.class).warn("{}", warning));
            config = options.config();
            origins = options.origins(); // for what is refused only at the start, such as a file
            if (words.length < args.length) {
                check(config);
                return 0;
            }
            start(config);
            return -1;
        } catch (ConfigException e) {
            System.err.println("mini-kafka cannot start with these settings:");
            origins.addTo(e.getMessage()).lines().forEach(line -> System.err.println("  " + line));
            e.setting().flatMap(SettingText::advice).ifPresent(advice -> System.err.println("Note: " + advice + "."));
            System.err.println(
                    "Try --help, or docs/reference/settings.md for all settings, and docs/reference/kafka-settings.md for those of Kafka.");
            return ExitStatus.USAGE;
        } catch (IOException | RuntimeException e) {
            Logger log = LoggerFactory.getLogger(Main.class);
            log.debug("Start failed", e);
            System.err.println("mini-kafka cannot start: " + origins.addTo(String.valueOf(e.getMessage())));
            if (config != null) {
                StartFailure.advice(e, config.dataDir()).ifPresent(System.err::println);
            }
            return ExitStatus.FAILED;
        } catch (OutOfMemoryError e) {
            System.err.println("mini-kafka cannot start: not enough memory (" + e.getMessage() + "); -Xmx allows more");
            return ExitStatus.FAILED;
        }
    }

    private static void check(BrokerConfig config) throws IOException {
        HeapNeed.check(config);
        Broker.check(config);
        System.out.println("mini-kafka would start: broker " + config.brokerId()
                + (Files.exists(config.dataDir()) ? ", data in " : ", without data, in the new directory ")
                + config.dataDir().toAbsolutePath()
                + (config.cluster().isPresent()
                        ? "; the other brokers and the cluster's metadata were not checked"
                        : ""));
    }

    private static void start(BrokerConfig config) throws IOException {
        new HeapGuard(ExitStatus.FAILED).start();
        HeapNeed.check(config);
        Broker broker = Broker.start(config);
        broker.watchHeap();
        Runtime.getRuntime().addShutdownHook(new Thread(broker::close, "mini-kafka-shutdown"));
        broker.watch()
                .thenAccept(reason ->
                        end("mini-kafka cannot go on and ends; start it again. " + reason, ExitStatus.FAILED));
        broker.removal()
                .thenRun(() -> end(
                        "mini-kafka ends, since it was removed from its cluster. If it is started again, it joins again"
                                + " unless cluster.removal.file is set",
                        0));
        broker.awaitReady();
        System.out.println("mini-kafka ready: broker " + config.brokerId() + " at "
                + shown(broker.address(), config) + ":" + broker.address().getPort() + ", cluster " + broker.clusterId()
                + ", data in " + config.dataDir() + ", " + ProcessAge.millis(STARTED_NANOS) + " ms"
                + outOfServiceHint(broker) + SecurityStart.hint(config) + consoleHint(broker.address(), config));
        System.out.flush();
        if (CommandLineOptions.isInImage()) {
            LoggerFactory.getLogger(Main.class)
                    .info(
                            "The broker is ready. Testcontainers waits for one of Kafka's messages: Transitioning from"
                                    + " RECOVERY to RUNNING; Kafka Server started; [KafkaServer id={}] started",
                            config.brokerId());
        }
    }

    /** Ends the process, also if the clean stop hangs. A supervisor starts a new one, unless the status is 0. */
    private static void end(String reason, int status) {
        Thread exit = new Thread(() -> System.exit(status), "mini-kafka-exit");
        exit.start();
        System.err.println(reason);
        try {
            exit.join(STOP_LIMIT.toMillis());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        Runtime.getRuntime().halt(status);
    }

    /** Scripts wait for the line, and the other partitions are served. So it is printed all the same, and says what is missing. */
    private static String outOfServiceHint(Broker broker) {
        return BrokerReadiness.outOfService(broker.state().registry())
                .map("; "::concat)
                .orElse("");
    }

    /** Only for a person: scripts read this line, too. */
    private static String consoleHint(InetSocketAddress address, BrokerConfig config) {
        if (!StandardStreams.isTerminal(1)) {
            return "";
        }
        TlsConfig tls = config.listeners().first().tls();
        String host = address.getAddress().isAnyLocalAddress() ? "localhost" : shown(address, config);
        return "; console at " + (tls.mode() == TlsConfig.Mode.OFF ? "http://" : "https://")
                + (host.contains(":") ? "[" + host + "]" : host) + ":" + address.getPort() + "/";
    }

    /** The address; for a broker that listens on all addresses, the host setting as the user wrote it. */
    private static String shown(InetSocketAddress address, BrokerConfig config) {
        return address.getAddress().isAnyLocalAddress()
                ? config.listeners().first().host()
                : address.getAddress().getHostAddress();
    }
}
