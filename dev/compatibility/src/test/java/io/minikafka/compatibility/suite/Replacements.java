package io.minikafka.compatibility.suite;

import static net.bytebuddy.matcher.ElementMatchers.isDeclaredBy;
import static net.bytebuddy.matcher.ElementMatchers.named;
import static net.bytebuddy.matcher.ElementMatchers.namedOneOf;
import static net.bytebuddy.matcher.ElementMatchers.not;
import static net.bytebuddy.matcher.ElementMatchers.takesArguments;

import io.minikafka.compatibility.adapters.ConsumerAdapter;
import io.minikafka.compatibility.adapters.ProducerAdapter;
import io.minikafka.compatibility.adapters.ShareConsumerAdapter;
import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.util.concurrent.atomic.AtomicLong;
import kafka.server.QuorumImplementation;
import kafka.utils.Logging;
import net.bytebuddy.ByteBuddy;
import net.bytebuddy.dynamic.ClassFileLocator;
import net.bytebuddy.dynamic.DynamicType;
import net.bytebuddy.implementation.MethodCall;
import net.bytebuddy.implementation.StubMethod;
import net.bytebuddy.implementation.SuperMethodCall;
import net.bytebuddy.implementation.bytecode.assign.Assigner;
import net.bytebuddy.pool.TypePool;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ShareConsumer;
import org.apache.kafka.clients.producer.Producer;

/**
 * Defines classes under Kafka's names before the class loader reads them from Kafka's jars. Kafka's tests call the constructors of its
 * clients directly. In this process they get our clients that way, and cannot get any other.
 */
public final class Replacements {
    private static final AtomicLong CALLS = new AtomicLong();

    private Replacements() {}

    /** Fails with a {@link LinkageError} if one of the classes is loaded already. */
    static void replaceClients() throws ReflectiveOperationException {
        replaceClient(Producer.class, ProducerAdapter.class);
        replaceClient(Consumer.class, ConsumerAdapter.class);
        replaceClient(ShareConsumer.class, ShareConsumerAdapter.class);
    }

    /** How often the tests have called a method of our clients, other than {@code close}. */
    static long calls() {
        return CALLS.get();
    }

    public static void countCall() {
        CALLS.incrementAndGet();
    }

    private static void replaceClient(Class<?> api, Class<?> adapter) throws ReflectiveOperationException {
        defineBeside(
                api,
                new ByteBuddy()
                        .subclass(adapter)
                        .name(api.getPackageName() + ".Kafka" + api.getSimpleName())
                        .method(isDeclaredBy(adapter).and(not(named("close"))))
                        .intercept(MethodCall.invoke(Replacements.class.getMethod("countCall"))
                                .andThen(SuperMethodCall.INSTANCE)));
    }

    /** Gives the Scala tests our brokers. */
    static void replaceHarness() throws ReflectiveOperationException {
        defineBeside(
                QuorumImplementation.class,
                redefine("kafka.server.QuorumTestHarness")
                        .method(named("newKRaftQuorum").and(takesArguments(2)))
                        .intercept(MethodCall.invoke(Replacements.class.getMethod("startQuorum", Object.class))
                                .withThis()
                                .withAssigner(Assigner.DEFAULT, Assigner.Typing.DYNAMIC))
                        // These look for threads of Kafka's classes that other tests have left behind.
                        .method(namedOneOf("setUpClass", "tearDownClass"))
                        .intercept(StubMethod.INSTANCE));
        // Only our broker itself may create that topic.
        defineBeside(
                Logging.class,
                redefine("kafka.utils.TestUtils$")
                        .method(named("createOffsetsTopicWithAdmin"))
                        .intercept(StubMethod.INSTANCE));
    }

    private static DynamicType.Builder<?> redefine(String name) {
        return new ByteBuddy()
                .redefine(
                        TypePool.Default.ofSystemLoader().describe(name).resolve(),
                        ClassFileLocator.ForClassLoader.ofSystemLoader());
    }

    /** The types are {@code Object}, because looking this method up must not load the harness. */
    public static Object startQuorum(Object test) throws IOException {
        return HarnessCluster.start((kafka.integration.KafkaServerTestHarness) test);
    }

    private static void defineBeside(Class<?> neighbour, DynamicType.Builder<?> type) throws IllegalAccessException {
        MethodHandles.privateLookupIn(neighbour, MethodHandles.lookup())
                .defineClass(type.make().getBytes());
    }
}
