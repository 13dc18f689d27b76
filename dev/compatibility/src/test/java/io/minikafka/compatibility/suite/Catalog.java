package io.minikafka.compatibility.suite;

import java.io.IOException;
import java.lang.reflect.Method;
import java.net.JarURLConnection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.jar.JarEntry;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.platform.commons.annotation.Testable;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.HierarchyTraversalMode;
import org.junit.platform.commons.support.ReflectionSupport;
import org.junit.platform.commons.util.ReflectionUtils;

/** Finds the tests of the suite in Kafka's jars, so that a new version of Kafka brings its new tests with it. */
final class Catalog {
    /** StreamsGroupDescribeRequestTest is left out, because it needs JUnit 4. */
    private static final Pattern GROUP_REQUESTS = Pattern.compile(
            "kafka/server/(ConsumerProtocolMigration|(ConsumerGroup\\w+|StreamsGroupHeartbeat|Share\\w+|(Join|Sync|Leave)Group|Heartbeat"
                    + "|(List|Describe|Delete)Groups|(Txn)?OffsetCommit|OffsetFetch|OffsetDelete|WriteTxnMarkers)Request)Test\\.class");

    private static final Pattern CLIENT_TESTS = Pattern.compile(
            "org/apache/kafka/clients/((consumer/|producer/|Transactions)\\w+|ClientRebootstrap)Test\\.class"
                    + "|kafka/api/(PlaintextProducerSend|TransactionsBounce)Test\\.class");
    /**
     * A nested class only repeats the tests of its outer class with another setting. ClientTelemetryTest cannot be loaded
     * without a tool of the previous release, and is about client metrics, which Mini Kafka does not support.
     */
    private static final Pattern OUTER_CLASSES = Pattern.compile("(?!.*/ClientTelemetryTest)[^$]*Test\\.class");

    private Catalog() {}

    /** The test methods for the {@link Subject} in {@code kafka-clients-integration-tests} and {@code kafka_2.13}, with their full names. */
    static Map<TestId, String> methods() throws IOException {
        boolean ofClients = Subject.CURRENT == Subject.CLIENTS;
        List<String> files = Stream.of(
                        filesBeside("org/apache/kafka/clients/ClientsTestUtils.class")
                                .filter((ofClients ? CLIENT_TESTS : OUTER_CLASSES).asMatchPredicate()),
                        filesBeside("kafka/server/GroupCoordinatorBaseRequestTest.class")
                                .filter((ofClients ? CLIENT_TESTS : GROUP_REQUESTS).asMatchPredicate()),
                        ofClients ? Stream.of("kafka/api/TransactionsTest.class") : Stream.<String>empty())
                .flatMap(part -> part)
                .sorted()
                .toList();
        Map<TestId, String> methods = new LinkedHashMap<>();
        for (String file : files) {
            Class<?> type = ReflectionSupport.tryToLoadClass(
                            file.replace(".class", "").replace('/', '.'))
                    .getOrThrow(IllegalStateException::new);
            ReflectionSupport.streamMethods(
                            type,
                            method -> AnnotationSupport.isAnnotated(method, Testable.class),
                            HierarchyTraversalMode.TOP_DOWN)
                    // Each has a twin for Kafka's other group protocol, and our consumer runs both in the same way.
                    .filter(method -> !(ofClients && method.getName().contains("Classic")))
                    .sorted(Comparator.comparing(Method::getName))
                    .forEach(method -> methods.put(
                            new TestId(type.getSimpleName(), method.getName(), 0),
                            ReflectionUtils.getFullyQualifiedMethodName(type, method)));
        }
        return methods;
    }

    private static Stream<String> filesBeside(String file) throws IOException {
        JarURLConnection jar = (JarURLConnection)
                Catalog.class.getClassLoader().getResource(file).openConnection();
        return jar.getJarFile().stream().map(JarEntry::getName);
    }
}
