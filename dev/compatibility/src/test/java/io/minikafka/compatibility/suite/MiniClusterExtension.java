package io.minikafka.compatibility.suite;

import io.minikafka.testing.FoldersInMemory;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.test.ClusterInstance;
import org.apache.kafka.common.test.api.ClusterTemplate;
import org.apache.kafka.common.test.api.ClusterTest;
import org.apache.kafka.common.test.api.ClusterTests;
import org.apache.kafka.common.test.junit.ClusterInstanceParameterResolver;
import org.apache.kafka.common.test.junit.ClusterTestExtensions;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.Extension;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.TestTemplateInvocationContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContextProvider;

/**
 * Gives each of Kafka's tests a {@link MiniCluster} in place of each cluster that it asks for. Kafka runs many tests twice, with
 * separate controllers and with controllers inside the brokers. Such a test runs once here, with separate controllers.
 */
public final class MiniClusterExtension implements TestTemplateInvocationContextProvider {
    @Override
    public boolean supportsTestTemplate(ExtensionContext context) {
        return Stream.of(ClusterTest.class, ClusterTests.class, ClusterTemplate.class)
                .anyMatch(context.getRequiredTestMethod()::isAnnotationPresent);
    }

    @Override
    public Stream<TestTemplateInvocationContext> provideTestTemplateInvocationContexts(ExtensionContext context) {
        // Kafka's extension reads the annotations. Its clusters are only descriptions until somebody starts them.
        List<ClusterInstance> wanted = new ClusterTestExtensions()
                .provideTestTemplateInvocationContexts(context)
                .flatMap(invocation -> invocation.getAdditionalExtensions().stream())
                .filter(ClusterInstanceParameterResolver.class::isInstance)
                .map(resolver -> (ClusterInstance) ((ParameterResolver) resolver).resolveParameter(null, context))
                .filter(cluster ->
                        cluster.type() == Collections.min(cluster.config().clusterTypes()))
                .toList();
        TestId method = new TestId(
                context.getRequiredTestClass().getSimpleName(),
                context.getRequiredTestMethod().getName(),
                0);
        return wanted.stream()
                .limit(isRepeatedForTheBroker(wanted) ? 1 : wanted.size())
                .map(cluster -> new Invocation(new MiniCluster(cluster.type(), Layout.of(method, cluster.config()))));
    }

    /** Whether the clusters vary the interval in which Kafka's broker computes assignments. That changes nothing for our clients. */
    private static boolean isRepeatedForTheBroker(List<ClusterInstance> wanted) {
        return Subject.CURRENT == Subject.CLIENTS
                && Stream.of("group.consumer.assignment.interval.ms", "group.share.assignment.interval.ms")
                        .anyMatch(name -> wanted.stream()
                                        .map(cluster -> cluster.config()
                                                .serverProperties()
                                                .get(name))
                                        .distinct()
                                        .count()
                                == wanted.size());
    }

    private record Invocation(MiniCluster cluster)
            implements TestTemplateInvocationContext, ParameterResolver, BeforeEachCallback, AfterEachCallback {
        @Override
        public List<Extension> getAdditionalExtensions() {
            return List.of(this);
        }

        @Override
        public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
            return parameter.getParameter().getType() == ClusterInstance.class;
        }

        @Override
        public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
            return cluster;
        }

        @Override
        public void beforeEach(ExtensionContext context) throws IOException {
            cluster.prepare(new FoldersInMemory().createTempDirectory(null, context));
            if (cluster.config().isAutoStart()) {
                cluster.start();
            }
        }

        @Override
        public void afterEach(ExtensionContext context) throws IOException {
            Thread.interrupted(); // a test that ran out of time has been interrupted
            cluster.delete();
        }
    }
}
