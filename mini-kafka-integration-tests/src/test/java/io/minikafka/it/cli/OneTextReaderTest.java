package io.minikafka.it.cli;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Only {@code io.minikafka.common.text} reads the text of users, so that each input takes the same forms. */
final class OneTextReaderTest {
    private static final Pattern READS_TEXT = Pattern.compile("java\\.util\\.Properties\\.load"
            + "|java\\.nio\\.file\\.Files\\.(readString|readAllLines|readAllBytes|lines|newBufferedReader)"
            + "|java\\.(io\\.InputStreamReader|io\\.FileReader|util\\.Scanner)\\.<init>");

    /** These read what Mini Kafka or the operating system has written. */
    private static final Set<String> READ_NO_USERS_TEXT = Set.of(
            "BrokerLock",
            "Brokers",
            "CheckpointDump",
            "Child",
            "FolderLock",
            "Image",
            "Json",
            "LimitsCheck",
            "LocalBroker",
            "OpenFiles",
            "PendingSwap",
            "ProcessAge",
            "SystemdService",
            "UnpackedLibraries",
            "Workspace");

    @Test
    void noOtherClassTurnsAFileOrAStreamIntoText() {
        noClasses()
                .that()
                .resideOutsideOfPackage("..common.text..")
                .should()
                .accessTargetWhere(DescribedPredicate.describe("text is read", OneTextReaderTest::readsUsersText))
                .check(new ClassFileImporter()
                        .withImportOption(place -> !place.contains("/test-classes/") && !place.contains("-tests.jar"))
                        .importPackages(
                                "io.minikafka.admin",
                                "io.minikafka.broker",
                                "io.minikafka.cli",
                                "io.minikafka.common",
                                "io.minikafka.consumer",
                                "io.minikafka.producer"));
    }

    private static boolean readsUsersText(JavaAccess<?> call) {
        return READS_TEXT
                        .matcher(call.getTargetOwner().getName() + "." + call.getName())
                        .matches()
                && !READ_NO_USERS_TEXT.contains(call.getOriginOwner().getSimpleName());
    }
}
