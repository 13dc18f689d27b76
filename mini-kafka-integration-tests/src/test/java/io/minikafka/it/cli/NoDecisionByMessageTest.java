package io.minikafka.it.cli;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.domain.JavaMethodCall;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The message of a failure is for people, and may be reworded. So no code searches it. */
@Tag("quick")
final class NoDecisionByMessageTest {
    private static final Pattern SEARCHES = Pattern.compile(
            "java.lang.String.(contains|startsWith|endsWith|matches|indexOf|split)|java.util.regex.Pattern.matcher");
    private static final int NEAR_LINES = 1;

    /** These read the messages of the JDK, the operating system or a library, which have no codes. */
    private static final Set<String> READ_FOREIGN_MESSAGES = Set.of(
            "Chains",
            "ClientCertificates",
            "CsvRows",
            "DumpLog",
            "FolderStore",
            "Program",
            "StandardStreams",
            "TlsRefusal");

    @Test
    void noClassSearchesTheMessageOfAFailure() {
        noClasses()
                .should()
                .accessTargetWhere(
                        DescribedPredicate.describe("a message is searched", NoDecisionByMessageTest::searchesMessage))
                .because("BrokerException.code() and ErrorDetail.of(failure) say what has happened")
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

    /** Byte code does not say what is searched, so this takes any search just after a message was read. */
    private static boolean searchesMessage(JavaAccess<?> search) {
        return SEARCHES.matcher(search.getTargetOwner().getName() + "." + search.getName())
                        .matches()
                && !READ_FOREIGN_MESSAGES.contains(search.getOriginOwner().getSimpleName())
                && search.getOrigin().getMethodCallsFromSelf().stream()
                        .filter(call -> call.getLineNumber() <= search.getLineNumber()
                                && search.getLineNumber() - call.getLineNumber() <= NEAR_LINES)
                        .anyMatch(call -> readsMessage(call)
                                || call.getTarget()
                                        .resolveMember()
                                        .filter(NoDecisionByMessageTest::returnsMessage)
                                        .isPresent());
    }

    private static boolean returnsMessage(JavaCodeUnit method) {
        return method.getRawReturnType().isEquivalentTo(String.class)
                && method.getMethodCallsFromSelf().stream().anyMatch(NoDecisionByMessageTest::readsMessage);
    }

    private static boolean readsMessage(JavaMethodCall call) {
        return call.getName().equals("getMessage") || call.getName().equals("getLocalizedMessage");
    }
}
