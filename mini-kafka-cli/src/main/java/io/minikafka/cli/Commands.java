package io.minikafka.cli;

import io.minikafka.cli.acls.AclsAdd;
import io.minikafka.cli.acls.AclsCommand;
import io.minikafka.cli.acls.AclsExplain;
import io.minikafka.cli.acls.AclsList;
import io.minikafka.cli.acls.AclsRemove;
import io.minikafka.cli.bucket.BucketCommand;
import io.minikafka.cli.bucket.BucketDescribe;
import io.minikafka.cli.bucket.BucketSave;
import io.minikafka.cli.cluster.ClusterBalance;
import io.minikafka.cli.cluster.ClusterCanStop;
import io.minikafka.cli.cluster.ClusterCommand;
import io.minikafka.cli.cluster.ClusterDescribe;
import io.minikafka.cli.cluster.ClusterElect;
import io.minikafka.cli.cluster.ClusterMove;
import io.minikafka.cli.cluster.ClusterRemove;
import io.minikafka.cli.cluster.MetaCommand;
import io.minikafka.cli.cluster.MetaGet;
import io.minikafka.cli.cluster.MetaLs;
import io.minikafka.cli.cluster.MetaWatch;
import io.minikafka.cli.configs.ConfigsCommand;
import io.minikafka.cli.configs.ConfigsSet;
import io.minikafka.cli.configs.ConfigsShow;
import io.minikafka.cli.configs.ConfigsUnset;
import io.minikafka.cli.connection.Contexts;
import io.minikafka.cli.context.ContextCommand;
import io.minikafka.cli.copy.TopicsCopy;
import io.minikafka.cli.demo.DemoClient;
import io.minikafka.cli.demo.DemoCommand;
import io.minikafka.cli.demo.JavaProgram;
import io.minikafka.cli.doctor.Doctor;
import io.minikafka.cli.flow.FlowCommand;
import io.minikafka.cli.groups.GroupsCommand;
import io.minikafka.cli.groups.GroupsDelete;
import io.minikafka.cli.groups.GroupsDescribe;
import io.minikafka.cli.groups.GroupsList;
import io.minikafka.cli.groups.GroupsPruneConfigs;
import io.minikafka.cli.groups.GroupsResetOffsets;
import io.minikafka.cli.groups.QueuesReset;
import io.minikafka.cli.mirror.MirrorCommand;
import io.minikafka.cli.mirror.MirrorCreate;
import io.minikafka.cli.mirror.MirrorPromote;
import io.minikafka.cli.perf.PerfCommand;
import io.minikafka.cli.perf.PerfConsume;
import io.minikafka.cli.perf.PerfLatency;
import io.minikafka.cli.perf.PerfProduce;
import io.minikafka.cli.queues.QueuesCommand;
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
import io.minikafka.cli.quotas.QuotasCommand;
import io.minikafka.cli.quotas.QuotasList;
import io.minikafka.cli.quotas.QuotasSet;
import io.minikafka.cli.quotas.QuotasUnset;
import io.minikafka.cli.records.Consume;
import io.minikafka.cli.records.Produce;
import io.minikafka.cli.schemas.SchemasAdd;
import io.minikafka.cli.schemas.SchemasCommand;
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
import io.minikafka.cli.tokens.TokensCommand;
import io.minikafka.cli.tokens.TokensList;
import io.minikafka.cli.tokens.TokensRemove;
import io.minikafka.cli.tools.BenchHint;
import io.minikafka.cli.tools.BrokerJar;
import io.minikafka.cli.tools.BucketVerify;
import io.minikafka.cli.tools.Clients;
import io.minikafka.cli.tools.Completion;
import io.minikafka.cli.tools.DumpLog;
import io.minikafka.cli.tools.Login;
import io.minikafka.cli.tools.Rpc;
import io.minikafka.cli.tools.RunBroker;
import io.minikafka.cli.topics.TopicsCheck;
import io.minikafka.cli.topics.TopicsCommand;
import io.minikafka.cli.topics.TopicsCreate;
import io.minikafka.cli.topics.TopicsDelete;
import io.minikafka.cli.topics.TopicsDescribe;
import io.minikafka.cli.topics.TopicsDismissLoss;
import io.minikafka.cli.topics.TopicsGrow;
import io.minikafka.cli.topics.TopicsList;
import io.minikafka.cli.topics.TopicsRestore;
import io.minikafka.cli.topics.TopicsTrim;
import io.minikafka.cli.transactions.TransactionsAbort;
import io.minikafka.cli.transactions.TransactionsCommand;
import io.minikafka.cli.transactions.TransactionsDescribe;
import io.minikafka.cli.transactions.TransactionsList;
import io.minikafka.cli.transactions.TransactionsProducers;
import io.minikafka.cli.users.UsersAdd;
import io.minikafka.cli.users.UsersCommand;
import io.minikafka.cli.users.UsersList;
import io.minikafka.cli.users.UsersPasswd;
import io.minikafka.cli.users.UsersRemove;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine;

/** The table of commands. Loads the class of a command only when it is used, which halves the start time. */
final class Commands {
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

    private final Streams streams;
    private final JavaProgram self;

    Commands(Streams streams, JavaProgram self) {
        this.streams = streams;
        this.self = self;
    }

    /** Whether a closed pipe ends the command. All others go on, because their exit status is a verdict or says that a change was made. */
    static boolean endsWithItsReader(String... args) {
        return (args.length > 0 && ENDING_WITH_READER.contains(args[0]))
                || (args.length > 1 && ENDING_WITH_READER.contains(args[0] + " " + args[1]));
    }

    void addTo(CommandLine root, String name) {
        root.addSubcommand(name, make(name));
    }

    private CommandLine make(String name) {
        return switch (name) {
            case "topics" ->
                new CommandLine(new TopicsCommand())
                        .addSubcommand(new TopicsList(streams))
                        .addSubcommand(new TopicsDescribe(streams))
                        .addSubcommand(new TopicsCreate(streams))
                        .addSubcommand(new TopicsCopy(streams))
                        .addSubcommand(new TopicsCheck(streams))
                        .addSubcommand(new TopicsDismissLoss(streams))
                        .addSubcommand(new TopicsTrim(streams))
                        .addSubcommand(new TopicsDelete(streams))
                        .addSubcommand(new TopicsRestore(streams))
                        .addSubcommand(new TopicsGrow(streams));
            case "groups" ->
                new CommandLine(new GroupsCommand())
                        .addSubcommand(new GroupsList(streams))
                        .addSubcommand(new GroupsDescribe(streams))
                        .addSubcommand(new GroupsResetOffsets(streams))
                        .addSubcommand(new GroupsDelete(streams))
                        .addSubcommand(new GroupsPruneConfigs(streams));
            case "queues" ->
                new CommandLine(new QueuesCommand())
                        .addSubcommand(new QueuesCreate(streams))
                        .addSubcommand(new QueuesList(streams))
                        .addSubcommand(new QueuesDescribe(streams))
                        .addSubcommand(new QueuesSet(streams))
                        .addSubcommand(new QueuesReset(streams))
                        .addSubcommand(new QueuesPurge(streams))
                        .addSubcommand(new QueuesDelete(streams))
                        .addSubcommand(new QueuesWork(streams))
                        .addSubcommand(new QueuesDeadLetters(streams))
                        .addSubcommand(new QueuesRedrive(streams))
                        .addSubcommand(new QueuesDiscard(streams));
            case "schemas" ->
                new CommandLine(new SchemasCommand())
                        .addSubcommand(new SchemasAdd(streams))
                        .addSubcommand(new SchemasList(streams))
                        .addSubcommand(new SchemasShow(streams))
                        .addSubcommand(new SchemasDiff(streams))
                        .addSubcommand(new SchemasDelete(streams))
                        .addSubcommand(new SchemasSet(streams))
                        .addSubcommand(new SchemasExport(streams))
                        .addSubcommand(new SchemasImport(streams));
            case "transactions" ->
                new CommandLine(new TransactionsCommand())
                        .addSubcommand(new TransactionsList(streams))
                        .addSubcommand(new TransactionsDescribe(streams))
                        .addSubcommand(new TransactionsProducers(streams))
                        .addSubcommand(new TransactionsAbort(streams));
            case "mirror" -> {
                CommandLine mirror =
                        new CommandLine(new MirrorCommand(streams)).addSubcommand(new MirrorCreate(streams));
                mirror.getCommandSpec().addMethodSubcommands(); // after create, which comes first in the help
                mirror.addSubcommand(new MirrorPromote(streams));
                yield mirror;
            }
            case "bucket" ->
                new CommandLine(new BucketCommand())
                        .addSubcommand(new BucketDescribe(streams))
                        .addSubcommand(new BucketSave(streams))
                        .addSubcommand(forwarding(new BucketVerify(streams, brokerJar())));
            case "configs" ->
                new CommandLine(new ConfigsCommand())
                        .addSubcommand(new ConfigsShow(streams))
                        .addSubcommand(new ConfigsSet(streams))
                        .addSubcommand(new ConfigsUnset(streams));
            case "users" ->
                new CommandLine(new UsersCommand())
                        .addSubcommand(new UsersList(streams))
                        .addSubcommand(new UsersAdd(streams))
                        .addSubcommand(new UsersPasswd(streams))
                        .addSubcommand(new UsersRemove(streams));
            case "tokens" ->
                new CommandLine(new TokensCommand())
                        .addSubcommand(new TokensList(streams))
                        .addSubcommand(new TokensAdd(streams))
                        .addSubcommand(new TokensRemove(streams));
            case "login" -> new CommandLine(new Login(streams));
            case "context" -> new CommandLine(new ContextCommand(streams, Contexts.ofUser()));
            case "acls" ->
                new CommandLine(new AclsCommand())
                        .addSubcommand(new AclsList(streams))
                        .addSubcommand(new AclsAdd(streams))
                        .addSubcommand(new AclsRemove(streams))
                        .addSubcommand(new AclsExplain(streams));
            case "quotas" ->
                new CommandLine(new QuotasCommand())
                        .addSubcommand(new QuotasList(streams))
                        .addSubcommand(new QuotasSet(streams))
                        .addSubcommand(new QuotasUnset(streams));
            case "flow" -> new CommandLine(new FlowCommand(streams));
            case "export" -> new CommandLine(new ExportCommand(streams));
            case "apply" -> new CommandLine(new ApplyCommand(streams));
            case "produce" -> new CommandLine(new Produce(streams));
            case "consume" -> new CommandLine(new Consume(streams));
            case "clients" -> new CommandLine(new Clients(streams));
            case "rpc" -> new CommandLine(new Rpc(streams));
            case "perf" ->
                new CommandLine(new PerfCommand())
                        .addSubcommand(new PerfProduce(streams))
                        .addSubcommand(new PerfConsume(streams))
                        .addSubcommand(new PerfLatency(streams));
            case "doctor" -> new CommandLine(new Doctor(streams));
            case "demo" -> new CommandLine(new DemoCommand(self, streams));
            case "bench" -> forwarding(new BenchHint());
            case "broker" -> forwarding(new RunBroker(streams, brokerJar()));
            case "cluster" ->
                new CommandLine(new ClusterCommand(streams, brokerJar()))
                        .addSubcommand(new ClusterDescribe(streams))
                        .addSubcommand(new ClusterMove(streams))
                        .addSubcommand(new ClusterBalance(streams))
                        .addSubcommand(new ClusterRemove(streams))
                        .addSubcommand(new ClusterCanStop(streams))
                        .addSubcommand(new ClusterElect(streams));
            case "meta" ->
                new CommandLine(new MetaCommand())
                        .addSubcommand(new MetaLs(streams))
                        .addSubcommand(new MetaGet(streams))
                        .addSubcommand(new MetaWatch(streams));
            case "dump-log" -> forwarding(new DumpLog(streams, brokerJar()));
            case "completion" -> new CommandLine(new Completion(streams));
            case "demo-client" -> new CommandLine(new DemoClient());
            default -> throw new IllegalStateException("no command " + name);
        };
    }

    /** Passes all further words to another program. */
    private static CommandLine forwarding(Object command) {
        return new CommandLine(command).setUnmatchedOptionsArePositionalParams(true);
    }

    private BrokerJar brokerJar() {
        return BrokerJar.beside(Path.of(System.getProperty("java.home"), "bin", "java"), self.classPath());
    }
}
