package io.minikafka.cli;

import io.minikafka.cli.acls.AclsAdd;
import io.minikafka.cli.acls.AclsExplain;
import io.minikafka.cli.acls.AclsList;
import io.minikafka.cli.acls.AclsRemove;
import io.minikafka.cli.bucket.BucketDescribe;
import io.minikafka.cli.bucket.BucketSave;
import io.minikafka.cli.cluster.ClusterBalance;
import io.minikafka.cli.cluster.ClusterCanStop;
import io.minikafka.cli.cluster.ClusterCommand;
import io.minikafka.cli.cluster.ClusterDescribe;
import io.minikafka.cli.cluster.ClusterElect;
import io.minikafka.cli.cluster.ClusterMove;
import io.minikafka.cli.cluster.ClusterRemove;
import io.minikafka.cli.cluster.MetaGet;
import io.minikafka.cli.cluster.MetaLs;
import io.minikafka.cli.cluster.MetaWatch;
import io.minikafka.cli.configs.ConfigsSet;
import io.minikafka.cli.configs.ConfigsShow;
import io.minikafka.cli.configs.ConfigsUnset;
import io.minikafka.cli.connection.ClientCommand;
import io.minikafka.cli.connection.Contexts;
import io.minikafka.cli.context.ContextCommand;
import io.minikafka.cli.copy.TopicsCopy;
import io.minikafka.cli.demo.DemoClient;
import io.minikafka.cli.demo.DemoCommand;
import io.minikafka.cli.demo.JavaProgram;
import io.minikafka.cli.doctor.Doctor;
import io.minikafka.cli.flow.FlowCommand;
import io.minikafka.cli.groups.GroupsDelete;
import io.minikafka.cli.groups.GroupsDescribe;
import io.minikafka.cli.groups.GroupsList;
import io.minikafka.cli.groups.GroupsPruneConfigs;
import io.minikafka.cli.groups.GroupsResetOffsets;
import io.minikafka.cli.groups.QueuesReset;
import io.minikafka.cli.mirror.MirrorCommand;
import io.minikafka.cli.mirror.MirrorCreate;
import io.minikafka.cli.mirror.MirrorPromote;
import io.minikafka.cli.perf.PerfConsume;
import io.minikafka.cli.perf.PerfLatency;
import io.minikafka.cli.perf.PerfProduce;
import io.minikafka.cli.queues.QueuesCreate;
import io.minikafka.cli.queues.QueuesDeadLetters;
import io.minikafka.cli.queues.QueuesDelete;
import io.minikafka.cli.queues.QueuesDescribe;
import io.minikafka.cli.queues.QueuesDiscard;
import io.minikafka.cli.queues.QueuesList;
import io.minikafka.cli.queues.QueuesPurge;
import io.minikafka.cli.queues.QueuesRedrive;
import io.minikafka.cli.queues.QueuesSet;
import io.minikafka.cli.queues.QueuesWork;
import io.minikafka.cli.quotas.QuotasList;
import io.minikafka.cli.quotas.QuotasSet;
import io.minikafka.cli.quotas.QuotasUnset;
import io.minikafka.cli.records.Consume;
import io.minikafka.cli.records.Produce;
import io.minikafka.cli.schemas.SchemasAdd;
import io.minikafka.cli.schemas.SchemasDelete;
import io.minikafka.cli.schemas.SchemasDiff;
import io.minikafka.cli.schemas.SchemasExport;
import io.minikafka.cli.schemas.SchemasImport;
import io.minikafka.cli.schemas.SchemasList;
import io.minikafka.cli.schemas.SchemasSet;
import io.minikafka.cli.schemas.SchemasShow;
import io.minikafka.cli.setup.ApplyCommand;
import io.minikafka.cli.setup.ExportCommand;
import io.minikafka.cli.terminal.Streams;
import io.minikafka.cli.tokens.TokensAdd;
import io.minikafka.cli.tokens.TokensList;
import io.minikafka.cli.tokens.TokensRemove;
import io.minikafka.cli.tools.BenchHint;
import io.minikafka.cli.tools.BrokerJar;
import io.minikafka.cli.tools.BrokerProgram;
import io.minikafka.cli.tools.Clients;
import io.minikafka.cli.tools.Completion;
import io.minikafka.cli.tools.Login;
import io.minikafka.cli.tools.Rpc;
import io.minikafka.cli.topics.TopicsCheck;
import io.minikafka.cli.topics.TopicsCreate;
import io.minikafka.cli.topics.TopicsDelete;
import io.minikafka.cli.topics.TopicsDescribe;
import io.minikafka.cli.topics.TopicsDismissLoss;
import io.minikafka.cli.topics.TopicsGrow;
import io.minikafka.cli.topics.TopicsList;
import io.minikafka.cli.topics.TopicsRestore;
import io.minikafka.cli.topics.TopicsTrim;
import io.minikafka.cli.transactions.TransactionsAbort;
import io.minikafka.cli.transactions.TransactionsDescribe;
import io.minikafka.cli.transactions.TransactionsList;
import io.minikafka.cli.transactions.TransactionsProducers;
import io.minikafka.cli.users.UsersAdd;
import io.minikafka.cli.users.UsersList;
import io.minikafka.cli.users.UsersPasswd;
import io.minikafka.cli.users.UsersRemove;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** The table of commands. Loads the class of a command only when it is used, which halves the start time. */
record Commands(Streams streams, JavaProgram self) {
    /** In the order of the help. */
    static final List<String> NAMES = List.of(
            "topics",
            "groups",
            "queues",
            "flow",
            "schemas",
            "transactions",
            "mirror",
            "bucket",
            "configs",
            "users",
            "tokens",
            "login",
            "context",
            "acls",
            "quotas",
            "export",
            "apply",
            "produce",
            "consume",
            "clients",
            "rpc",
            "perf",
            "bench",
            "doctor",
            "demo",
            "broker",
            "cluster",
            "meta",
            "dump-log",
            "completion",
            "demo-client");

    private static final List<String> ENDING_WITH_READER =
            List.of("consume", "export", "meta watch", "queues dead-letters", "queues work");

    /** Whether a closed pipe ends the command. All others go on, because their exit status is a verdict or says that a change was made. */
    static boolean endsWithItsReader(String... args) {
        return (args.length > 0 && ENDING_WITH_READER.contains(args[0]))
                || (args.length > 1 && ENDING_WITH_READER.contains(args[0] + " " + args[1]));
    }

    void addTo(CommandLine root, String name) {
        CommandLine command = make(name);
        passStreams(command);
        root.addSubcommand(name, command);
    }

    private void passStreams(CommandLine command) {
        if (command.getCommandSpec().userObject() instanceof ClientCommand client) {
            client.use(streams);
        }
        command.getSubcommands().values().forEach(this::passStreams);
    }

    private CommandLine make(String name) {
        return switch (name) {
            case "topics" ->
                group(
                                name,
                                "Lists, describes, creates, copies, checks, trims, deletes and restores topics, and adds partitions.")
                        .addSubcommand(new TopicsList())
                        .addSubcommand(new TopicsDescribe())
                        .addSubcommand(new TopicsCreate())
                        .addSubcommand(new TopicsCopy())
                        .addSubcommand(new TopicsCheck())
                        .addSubcommand(new TopicsDismissLoss())
                        .addSubcommand(new TopicsTrim())
                        .addSubcommand(new TopicsDelete())
                        .addSubcommand(new TopicsRestore())
                        .addSubcommand(new TopicsGrow());
            case "groups" ->
                group(name, "Lists, describes and deletes consumer groups, and changes their offsets.")
                        .addSubcommand(new GroupsList())
                        .addSubcommand(new GroupsDescribe())
                        .addSubcommand(new GroupsResetOffsets())
                        .addSubcommand(new GroupsDelete())
                        .addSubcommand(new GroupsPruneConfigs());
            case "queues" ->
                withFooter(
                                group(
                                        name,
                                        "Creates, shows and changes queues, and runs workers. A queue is a share group with its topics."),
                                "Example:",
                                "  mini-kafka queues create mailers jobs --backoff 1s,10s,1m",
                                "  echo 'welcome ann' | mini-kafka produce jobs -H x-delay=60000",
                                "  mini-kafka queues work mailers jobs --exec ./send.sh",
                                "  mini-kafka queues describe mailers")
                        .addSubcommand(new QueuesCreate())
                        .addSubcommand(new QueuesList())
                        .addSubcommand(new QueuesDescribe())
                        .addSubcommand(new QueuesSet())
                        .addSubcommand(new QueuesReset())
                        .addSubcommand(new QueuesPurge())
                        .addSubcommand(new QueuesDelete())
                        .addSubcommand(new QueuesWork())
                        .addSubcommand(new QueuesDeadLetters())
                        .addSubcommand(new QueuesRedrive())
                        .addSubcommand(new QueuesDiscard());
            case "schemas" ->
                group(name, "Adds, shows, compares, deletes and moves schemas for Avro, Protobuf and JSON.")
                        .addSubcommand(new SchemasAdd())
                        .addSubcommand(new SchemasList())
                        .addSubcommand(new SchemasShow())
                        .addSubcommand(new SchemasDiff())
                        .addSubcommand(new SchemasDelete())
                        .addSubcommand(new SchemasSet())
                        .addSubcommand(new SchemasExport())
                        .addSubcommand(new SchemasImport());
            case "transactions" ->
                group(name, "Lists, describes and aborts the transactions of producers.")
                        .addSubcommand(new TransactionsList())
                        .addSubcommand(new TransactionsDescribe())
                        .addSubcommand(new TransactionsProducers())
                        .addSubcommand(new TransactionsAbort());
            case "mirror" -> {
                CommandLine mirror = withHelp(new MirrorCommand(streams)).addSubcommand(new MirrorCreate());
                mirror.getCommandSpec().addMethodSubcommands(); // after create, which comes first in the help
                mirror.addSubcommand(new MirrorPromote());
                yield mirror;
            }
            case "bucket" ->
                withFooter(
                                group(
                                        name,
                                        "Shows the continuous backup in a bucket, saves to it at once, and verifies it.",
                                        "The broker setting bucket.url turns the backup on, and mini-kafka broker restore restores from it. See"
                                                + " docs/operate/backup.md."),
                                "Example:",
                                "  mini-kafka broker --broker-id 1 --set bucket.url=file:///mnt/backup",
                                "  mini-kafka bucket describe",
                                "  mini-kafka bucket save --timeout 5m",
                                "  mini-kafka bucket verify file:///mnt/backup",
                                "  mini-kafka broker restore --help")
                        .addSubcommand(new BucketDescribe())
                        .addSubcommand(new BucketSave())
                        .addSubcommand(forwarding(new BrokerProgram(streams, brokerJar(), "verify-bucket")
                                .command(
                                        "verify",
                                        "Proves that the backup can be restored, without a broker or disk space. See bucket verify --help.",
                                        "ARGUMENT",
                                        "The URL of the bucket, and options.")));
            case "configs" ->
                group(
                                name,
                                "Shows and changes the configs of topics and groups, and the settings and log levels of brokers.")
                        .addSubcommand(new ConfigsShow())
                        .addSubcommand(new ConfigsSet())
                        .addSubcommand(new ConfigsUnset());
            case "users" ->
                group(name, "Lists, adds and removes users, and changes their passwords.")
                        .addSubcommand(new UsersList())
                        .addSubcommand(new UsersAdd())
                        .addSubcommand(new UsersPasswd())
                        .addSubcommand(new UsersRemove());
            case "tokens" ->
                group(name, "Lists, adds and removes the tokens with which programs log in.")
                        .addSubcommand(new TokensList())
                        .addSubcommand(new TokensAdd())
                        .addSubcommand(new TokensRemove());
            case "login" -> new CommandLine(new Login());
            case "context" -> withHelp(new ContextCommand(streams, Contexts.ofUser()));
            case "acls" ->
                group(name, "Lists, adds and removes ACLs, and explains why an operation is allowed or denied.")
                        .addSubcommand(new AclsList())
                        .addSubcommand(new AclsAdd())
                        .addSubcommand(new AclsRemove())
                        .addSubcommand(new AclsExplain());
            case "quotas" ->
                group(name, "Lists, sets and removes quotas for users and client ids.")
                        .addSubcommand(new QuotasList())
                        .addSubcommand(new QuotasSet())
                        .addSubcommand(new QuotasUnset());
            case "flow" -> new CommandLine(new FlowCommand());
            case "export" -> new CommandLine(new ExportCommand());
            case "apply" -> new CommandLine(new ApplyCommand());
            case "produce" -> new CommandLine(new Produce());
            case "consume" -> new CommandLine(new Consume());
            case "clients" -> new CommandLine(new Clients());
            case "rpc" -> new CommandLine(new Rpc());
            case "perf" ->
                group(name, "Measures throughput and latency of the broker.")
                        .addSubcommand(new PerfProduce())
                        .addSubcommand(new PerfConsume())
                        .addSubcommand(new PerfLatency());
            case "doctor" -> new CommandLine(new Doctor());
            case "demo" -> withHelp(new DemoCommand(self, streams));
            case "bench" -> forwarding(new BenchHint());
            case "broker" ->
                forwarding(new BrokerProgram(streams, brokerJar())
                        .command(
                                name,
                                "Runs a broker, for example: broker --broker-id 1. See broker --help, "
                                        + "which also lists restore and the other commands for a stopped broker.",
                                "ARGUMENT",
                                "Options of the broker."));
            case "cluster" ->
                withHelp(new ClusterCommand(streams, brokerJar()))
                        .addSubcommand(new ClusterDescribe())
                        .addSubcommand(new ClusterMove())
                        .addSubcommand(new ClusterBalance())
                        .addSubcommand(new ClusterRemove())
                        .addSubcommand(new ClusterCanStop())
                        .addSubcommand(new ClusterElect());
            case "meta" ->
                group(
                                name,
                                "Shows the metadata of a cluster as a tree, as Kafka once had it in ZooKeeper. Nothing can be changed here.")
                        .addSubcommand(new MetaLs())
                        .addSubcommand(new MetaGet())
                        .addSubcommand(new MetaWatch());
            case "dump-log" ->
                forwarding(new BrokerProgram(streams, brokerJar(), "dump-log")
                        .command(
                                name,
                                "Shows and checks log files or data directories of a broker. See dump-log --help.",
                                "FILE",
                                "Log files, index files, and directories of partitions or brokers."));
            case "completion" -> withHelp(new Completion(streams));
            case "demo-client" -> new CommandLine(new DemoClient());
            default -> throw new IllegalStateException("no command " + name);
        };
    }

    /** A command that only has subcommands. */
    private static CommandLine group(String name, String... description) {
        CommandSpec group = CommandSpec.create().name(name);
        group.usageMessage().description(description);
        return withHelp(group);
    }

    /** For a command without the common options, which include this one. It also serves the subcommands that are its methods. */
    private static CommandLine withHelp(Object command) {
        CommandLine line = command instanceof CommandLine given ? given : new CommandLine(command);
        line.getSubcommands().values().forEach(Commands::withHelp);
        line.getCommandSpec()
                .addOption(OptionSpec.builder("-h", "--help")
                        .usageHelp(true)
                        .description("Prints this help.")
                        .build());
        return line;
    }

    private static CommandLine withFooter(CommandLine command, String... lines) {
        command.getCommandSpec().usageMessage().footer(lines);
        return command;
    }

    /** Passes all further words to another program. */
    private static CommandLine forwarding(Object command) {
        return new CommandLine(command).setUnmatchedOptionsArePositionalParams(true);
    }

    private BrokerJar brokerJar() {
        return BrokerJar.beside(Path.of(System.getProperty("java.home"), "bin", "java"), self.classPath());
    }
}
