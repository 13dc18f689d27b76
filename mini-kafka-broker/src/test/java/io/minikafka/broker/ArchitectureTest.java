package io.minikafka.broker;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.AccessTarget;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import io.minikafka.broker.group.GroupCoordinator;
import io.minikafka.broker.group.GroupLag;
import io.minikafka.broker.group.MemberConnection;
import io.minikafka.broker.metadata.MetadataStore;
import io.minikafka.broker.security.Access;
import io.minikafka.broker.topic.ConfigViews;
import io.minikafka.broker.topic.LogDirs;
import io.minikafka.broker.topic.RetentionManager;
import io.minikafka.broker.topic.TopicChanges;
import io.minikafka.broker.topic.TopicRegistry;
import io.minikafka.broker.topic.Topics;
import io.minikafka.broker.transaction.TransactionCoordinator;
import io.minikafka.broker.transaction.TransactionalOffsets;
import io.minikafka.common.error.BrokerException;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class ArchitectureTest {
    private static final JavaClasses CLASSES = new ClassFileImporter()
            .withImportOption(new ImportOption.DoNotIncludeTests())
            .importPackages("io.minikafka");

    private static final String[] PROTOCOLS = {
        "..broker.rpc..", "..broker.http..", "..broker.kafka..", "..broker.request.."
    };

    private static final Set<Class<?>> DOORS = Set.of(
            ConfigViews.class,
            GroupCoordinator.class,
            GroupLag.class,
            LogDirs.class,
            MetadataStore.class,
            RetentionManager.class,
            TopicChanges.class,
            TopicRegistry.class,
            Topics.class,
            TransactionCoordinator.class,
            TransactionalOffsets.class);

    /** Methods of doors that give nothing away: names and ids, brokers, and what follows after a check. */
    private static final Set<String> HARMLESS = Set.of(
            "ask",
            "brokers",
            "controller",
            "enter",
            "isCluster",
            "prepareSubscription",
            "replicaIn",
            "running",
            "topicId",
            "topicName",
            "topicUuid",
            "totalPartitions");

    @Test
    void packagesDependOnEachOtherInOneDirectionOnly() {
        slices().matching("io.minikafka.(**)")
                .should()
                .beFreeOfCycles()
                // The exception extends its former self, which has to stay in its package.
                .ignoreDependency(BrokerException.class.getName(), "io.minikafka.common.rpc.BrokerException")
                .check(CLASSES);
    }

    @Test
    void theLogKnowsNothingOfTheNetwork() {
        noClasses()
                .that()
                .resideInAPackage("..broker.log..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("io.netty.channel..", "io.netty.buffer..", "..common.api..", "..broker.network..")
                .check(CLASSES);
    }

    @Test
    void groupsAndMetadataKnowNothingOfChannels() {
        noClasses()
                .that()
                .resideInAnyPackage("..broker.group..", "..broker.metadata..", "..broker.topic..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("io.netty.channel..", "io.netty.buffer..", "..broker.network..")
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
                .resideInAnyPackage("..broker.network..", "..broker.request..")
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

    private static boolean asksWithoutAccess(JavaAccess<?> call) {
        return call.getTarget() instanceof AccessTarget.CodeUnitAccessTarget method
                && !(method instanceof AccessTarget.ConstructorCallTarget)
                && DOORS.stream().anyMatch(method.getOwner()::isEquivalentTo)
                && !HARMLESS.contains(method.getName())
                && method.getRawParameterTypes().stream()
                        .noneMatch(type ->
                                type.isEquivalentTo(Access.class) || type.isEquivalentTo(MemberConnection.class));
    }
}
