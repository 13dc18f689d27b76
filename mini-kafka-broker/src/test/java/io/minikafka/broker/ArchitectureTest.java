package io.minikafka.broker;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.AccessTarget;
import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import io.minikafka.broker.cluster.forward.Brokers;
import io.minikafka.broker.config.CommandLineOptions;
import io.minikafka.broker.connection.Peer;
import io.minikafka.broker.feature.Feature;
import io.minikafka.broker.feature.queue.Queues;
import io.minikafka.broker.feature.queue.Worker;
import io.minikafka.broker.feature.schema.SchemaLeader;
import io.minikafka.broker.feature.schema.Schemas;
import io.minikafka.broker.group.GroupCoordinator;
import io.minikafka.broker.group.GroupLag;
import io.minikafka.broker.group.GroupsOfKind;
import io.minikafka.broker.group.model.MemberConnection;
import io.minikafka.broker.log.recovery.Damage;
import io.minikafka.broker.log.recovery.EmptyLogGuard;
import io.minikafka.broker.log.recovery.Gap;
import io.minikafka.broker.log.recovery.LogCheck;
import io.minikafka.broker.log.recovery.LogDamage;
import io.minikafka.broker.log.recovery.LogRepair;
import io.minikafka.broker.log.sync.LogDurability;
import io.minikafka.broker.metadata.MetadataStore;
import io.minikafka.broker.overload.HeapBudgets;
import io.minikafka.broker.security.Access;
import io.minikafka.broker.topic.GroupChanges;
import io.minikafka.broker.topic.LogDirs;
import io.minikafka.broker.topic.Partition;
import io.minikafka.broker.topic.PartitionRole;
import io.minikafka.broker.topic.RetentionManager;
import io.minikafka.broker.topic.TopicChanges;
import io.minikafka.broker.topic.TopicRegistry;
import io.minikafka.broker.topic.Topics;
import io.minikafka.broker.topic.config.ConfigViews;
import io.minikafka.broker.transaction.TransactionCoordinator;
import io.minikafka.broker.transaction.TransactionalOffsets;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
final class ArchitectureTest {
    private static final JavaClasses CLASSES = new ClassFileImporter()
            .withImportOption(new ImportOption.DoNotIncludeTests())
            .importPackages("io.minikafka");

    private static final String FEATURES = "io.minikafka.broker.feature.(*)..";

    /** The class that builds a feature may use all packages of that feature, as {@code start} may use those of the core. */
    private static final DescribedPredicate<JavaClass> ENTRY =
            JavaClass.Predicates.belongTo(JavaClass.Predicates.implement(Feature.class));

    private static final String[] PROTOCOLS = {
        "..broker.feature.*.api..",
        "..broker.feature.restproxy..",
        "..broker.rpc..",
        "..broker.http..",
        "..broker.kafka..",
        "..broker.request..",
        "..broker.records..",
        "..broker.handler..",
        "..broker.connection.."
    };

    /** The broker's packages, from the bottom up to the root. A package may use only those on earlier lines. */
    private static final List<List<String>> LAYERS = List.of(
            List.of("overload", "tool.training"),
            List.of("clock", "config.kafka", "storage", "stats", "group.classic", "group.assignor", "group.verdict"),
            List.of("health"),
            List.of("log.segment", "log.journal"),
            List.of("log.producer", "log.sync", "log.loss"),
            List.of("log.recovery"),
            List.of("log", "security"),
            List.of("connection", "tls", "log.cleaner"),
            List.of("network", "metadata"),
            List.of("topic.config"),
            List.of("topic", "tool.dump"),
            List.of("coordinator", "cluster.replica"),
            List.of("group.model"),
            List.of("group.store"),
            List.of("group.members"),
            List.of("group.offsets"),
            List.of("group", "cluster.controller"),
            List.of("request", "transaction", "filter"),
            List.of("records"),
            List.of("cluster", "rpc"),
            List.of("handler", "http", "cluster.repair", "cluster.retention"),
            List.of("config"),
            List.of("kafka", "http.stream", "cluster.forward", "metrics", "tool"),
            List.of("kafka.api"),
            List.of("feature", "feature.queue.core", "feature.bucket.store", "feature.streams.core"),
            List.of("feature.queue.group", "feature.bucket.core"),
            List.of("feature.bucket.tier"),
            List.of(
                    "feature.queue",
                    "feature.queue.rules",
                    "feature.schema",
                    "feature.restproxy",
                    "feature.loss",
                    "feature.flow",
                    "feature.mirror.source",
                    "feature.bucket",
                    "feature.streams"),
            List.of("feature.bucket.topic"),
            List.of(
                    "feature.queue.api",
                    "feature.flow.api",
                    "feature.schema.api",
                    "feature.mirror",
                    "feature.bucket.api",
                    "feature.bucket.restore",
                    "feature.streams.api"),
            List.of("start"),
            List.of(""));

    private static final Set<Class<?>> DOORS = Set.of(
            ConfigViews.class,
            GroupChanges.class,
            GroupCoordinator.class,
            GroupLag.class,
            LogDirs.class,
            MetadataStore.class,
            Queues.class,
            RetentionManager.class,
            SchemaLeader.class,
            Schemas.class,
            TopicChanges.class,
            TopicRegistry.class,
            Topics.class,
            TransactionCoordinator.class,
            TransactionalOffsets.class);

    /** An access, and what cannot be made without one. */
    private static final Set<Class<?>> ASKERS = Set.of(Access.class, MemberConnection.class, Worker.class);

    /** Methods of doors that give nothing away: names and ids, brokers, and what follows after a check. */
    private static final Set<String> HARMLESS = Set.of(
            "ask",
            "brokers",
            "controller",
            "enter",
            "groupChanges",
            "hasReportedOffline",
            "hasSchemas",
            "isCluster",
            "isOutOfService",
            "mayHaveStreamsGroups",
            "prepareSubscription",
            "replicaIn",
            "running",
            "topicId",
            "topicName",
            "topicUuid",
            "totalPartitions",
            "window");

    @Test
    void packagesDependOnEachOtherInOneDirectionOnly() {
        slices().matching("io.minikafka.(**)")
                .should()
                .beFreeOfCycles()
                .ignoreDependency(ENTRY, DescribedPredicate.alwaysTrue())
                .check(CLASSES);
    }

    @Test
    void eachPackageOfTheBrokerHasALayer() {
        assertThat(brokerClasses().map(ArchitectureTest::packageOf).distinct())
                .containsExactlyInAnyOrderElementsOf(
                        LAYERS.stream().flatMap(List::stream).toList());
    }

    @Test
    void aPackageUsesOnlyLowerLayers() {
        assertThat(brokerClasses()
                        .filter(ENTRY.negate())
                        .flatMap(type -> type.getDirectDependenciesFromSelf().stream())
                        .filter(use -> isOfBroker(use.getTargetClass()))
                        .filter(use -> !packageOf(use.getOriginClass()).equals(packageOf(use.getTargetClass())))
                        .filter(use -> layerOf(use.getTargetClass()) >= layerOf(use.getOriginClass()))
                        .map(Dependency::getDescription))
                .isEmpty();
    }

    @Test
    void onlyTheRootAndTheStartNameAFeature() {
        noClasses()
                .that()
                .resideOutsideOfPackages("io.minikafka.broker", "io.minikafka.broker.start", FEATURES)
                .should()
                .dependOnClassesThat()
                .resideInAPackage(FEATURES)
                .check(CLASSES);
    }

    @Test
    void featuresDoNotKnowEachOtherExceptThatMirrorsCopySchemas() {
        slices().matching(FEATURES)
                .should()
                .notDependOnEachOther()
                .ignoreDependency(
                        JavaClass.Predicates.resideInAPackage("..feature.mirror"),
                        JavaClass.Predicates.equivalentTo(SchemaLeader.class))
                .check(CLASSES);
    }

    @Test
    void featuresUseNeitherTheStartNorTheEntriesOfFeatures() {
        noClasses()
                .that(DescribedPredicate.not(ENTRY))
                .and()
                .resideInAPackage(FEATURES)
                .should()
                .dependOnClassesThat(ENTRY)
                .check(CLASSES);
        noClasses()
                .that(ENTRY)
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("io.minikafka.broker", "io.minikafka.broker.start")
                .check(CLASSES);
    }

    private static Stream<JavaClass> brokerClasses() {
        return CLASSES.stream().filter(ArchitectureTest::isOfBroker);
    }

    private static boolean isOfBroker(JavaClass type) {
        return type.getPackageName().startsWith(Broker.class.getPackageName());
    }

    private static String packageOf(JavaClass type) {
        return type.getPackageName()
                .substring(Broker.class.getPackageName().length())
                .replaceFirst("^\\.", "");
    }

    /** Returns -1 for a package without a layer. */
    private static int layerOf(JavaClass type) {
        return IntStream.range(0, LAYERS.size())
                .filter(layer -> LAYERS.get(layer).contains(packageOf(type)))
                .findAny()
                .orElse(-1);
    }

    @Test
    void oneTableDividesTheHeap() {
        noClasses()
                .that()
                .resideInAPackage("..broker..")
                .and()
                .doNotBelongToAnyOf(HeapBudgets.class)
                .should()
                .callMethod(Runtime.class, "maxMemory")
                .check(CLASSES);
    }

    /** These are public only because {@code log} is another package. */
    @Test
    void onlyTheLogDrivesItsRecovery() {
        Set<Class<?>> forAll =
                Set.of(Damage.class, EmptyLogGuard.class, Gap.class, LogCheck.class, LogDamage.class, LogRepair.class);
        Set<String> forTheLog = Set.of(
                "checkRead",
                "open",
                "presumeMissing",
                "readFailed",
                "requireNonePendingFrom",
                "skippedByRebuild",
                "storeWithout");

        noClasses()
                .that()
                .resideOutsideOfPackages("..broker.log", "..broker.log.recovery")
                .should()
                .dependOnClassesThat(JavaClass.Predicates.resideInAPackage("..broker.log.recovery")
                        .and(DescribedPredicate.not(
                                JavaClass.Predicates.belongToAnyOf(forAll.toArray(Class<?>[]::new)))))
                .orShould()
                .accessTargetWhere(DescribedPredicate.describe(
                        "the target is a step of opening or reading a log",
                        call -> call.getTargetOwner().isEquivalentTo(LogDamage.class)
                                && forTheLog.contains(call.getName())))
                .check(CLASSES);
    }

    /** A wrong combination of these waits shows only at a power cut or a failover. A restore syncs early, but acknowledges nothing by it. */
    @Test
    void onlyThePartitionDecidesWhenAnAppendIsSafe() {
        noClasses()
                .that()
                .resideOutsideOfPackage("..broker.log..")
                .and()
                .doNotBelongToAnyOf(Partition.class)
                .and()
                .doNotHaveSimpleName("RestoredLog")
                .should()
                .accessTargetWhere(DescribedPredicate.describe(
                        "the target waits for an append", ArchitectureTest::waitsForAnAppend))
                .check(CLASSES);
    }

    private static boolean waitsForAnAppend(JavaAccess<?> call) {
        return call.getTargetOwner().isEquivalentTo(LogDurability.class)
                ? call.getTarget() instanceof AccessTarget.CodeUnitAccessTarget method
                        && method.getRawReturnType().isAssignableTo(Future.class)
                : call.getTargetOwner().isAssignableTo(PartitionRole.class)
                        && call.getName().equals("whenCommitted");
    }

    @Test
    void theLogKnowsNothingOfTheNetwork() {
        noClasses()
                .that()
                .resideInAPackage("..broker.log..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(
                        "io.netty.channel..",
                        "io.netty.buffer..",
                        "..common.api..",
                        "..broker.network..",
                        "..broker.connection..")
                .check(CLASSES);
    }

    @Test
    void groupsAndMetadataKnowNothingOfChannels() {
        noClasses()
                .that()
                .resideInAnyPackage(
                        "..broker.group..", "..broker.feature.*.group..", "..broker.metadata..", "..broker.topic..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(
                        "io.netty.channel..", "io.netty.buffer..", "..broker.network..", "..broker.connection..")
                .check(CLASSES);
    }

    @Test
    void theRulesOfQueuesKnowNoThreadFileOrClock() {
        noClasses()
                .that()
                .resideInAPackage("..broker.feature.queue.core..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(
                        "java.util.concurrent..", "java.nio.file..", "java.time..", "io.netty.util.concurrent..")
                .check(CLASSES);
        noClasses()
                .that()
                .resideInAPackage("..broker.feature.queue.core")
                .should()
                .dependOnClassesThat(JavaClass.Predicates.resideInAPackage("..broker..")
                        .and(JavaClass.Predicates.resideOutsideOfPackages("..queue.core", "..broker.overload")))
                .check(CLASSES);
    }

    @Test
    void theRecordFormatKnowsNothingButItself() {
        noClasses()
                .that()
                .resideInAPackage("..common.record..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("io.netty..", "..common.api..", "..common.client..", "..common.rpc..")
                .check(CLASSES);
    }

    @Test
    void requestsAndConnectionsKnowNoProtocol() {
        noClasses()
                .that()
                .resideInAnyPackage(
                        "..broker.network..",
                        "..broker.connection..",
                        "..broker.request..",
                        "..broker.records..",
                        "..broker.handler..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("..broker.rpc..", "..broker.http..", "..broker.kafka..", "io.minikafka.wire..")
                .check(CLASSES);
    }

    @Test
    void storageKnowsNothingOfLogs() {
        noClasses()
                .that()
                .resideInAPackage("..broker.storage..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("..broker.log..", "io.netty..")
                .check(CLASSES);
    }

    /** A broker inside another program, as that of the test kit is, takes no settings from its variables. */
    @Test
    void onlyTheBrokersOwnProcessReadsVariables() {
        noClasses()
                .that()
                .resideInAPackage("..broker..")
                .and()
                .doNotBelongToAnyOf(CommandLineOptions.class, LoggingSetup.class)
                .should()
                .callMethod(System.class, "getenv")
                .orShould()
                .callMethod(System.class, "getenv", String.class)
                .check(CLASSES);
    }

    @Test
    void requestsNeverActAsTheBroker() {
        noClasses()
                .that()
                .resideInAnyPackage(PROTOCOLS)
                .or()
                .haveSimpleName("SchemaCheck")
                .and()
                .doNotBelongToAnyOf(Peer.class) // another broker that has shown the key of the cluster
                .should()
                .accessField(Access.class, "BROKER")
                .check(CLASSES);
    }

    @Test
    void requestsSayWhoWantsData() {
        noClasses()
                .that()
                .resideInAnyPackage(PROTOCOLS)
                .should()
                .accessTargetWhere(DescribedPredicate.describe(
                        "a door to data is asked without an Access", call -> asksWithoutAccess(call)))
                .check(CLASSES);
    }

    @Test
    void handlersUseNoMethodThatLeavesThePermissionsToItsCaller() {
        noClasses()
                .that()
                .resideInAnyPackage(PROTOCOLS)
                .should()
                .callMethod(GroupsOfKind.class, "change", Access.class, String.class, int.class, Function.class)
                .check(CLASSES);
        noClasses()
                .that()
                .haveSimpleNameNotEndingWith("Routing")
                .should()
                .callMethod(Brokers.class, "topicNamesById")
                .check(CLASSES);
    }

    private static boolean asksWithoutAccess(JavaAccess<?> call) {
        return call.getTarget() instanceof AccessTarget.CodeUnitAccessTarget method
                && !(method instanceof AccessTarget.ConstructorCallTarget)
                && DOORS.stream().anyMatch(method.getOwner()::isEquivalentTo)
                && !HARMLESS.contains(method.getName())
                && method.getRawParameterTypes().stream()
                        .noneMatch(type -> ASKERS.stream().anyMatch(type::isEquivalentTo));
    }
}
