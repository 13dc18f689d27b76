package io.minikafka.test;

import io.minikafka.broker.security.Access;
import io.minikafka.broker.topic.Topics;
import io.minikafka.common.formats.SchemaType;
import io.minikafka.common.schema.Schema;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.Map;
import java.util.Properties;

/**
 * A real broker inside this process, for tests of code that uses any Kafka client. It takes a free port, and keeps its records
 * in a temporary folder that {@link #close} deletes. A broker that stays open ends with the process, and does not delay that.
 *
 * <p>Threads: any.
 */
public final class MiniKafka implements AutoCloseable {
    private final TestFolder folder;
    private final RunningBroker broker;
    private final TestProducer producer;
    private final TestTurns turns = new TestTurns();

    private MiniKafka(TestFolder folder, RunningBroker broker) {
        this.folder = folder;
        this.broker = broker;
        this.producer = new TestProducer(broker);
    }

    /** Starts an empty broker. */
    public static MiniKafka start() {
        return start(Map.of());
    }

    /** Starts an empty broker with settings such as {@code auto.create.topics.enable}. */
    public static MiniKafka start(Map<String, String> brokerProperties) {
        FirstStart.prepare();
        TestFolder folder = TestFolder.create();
        try {
            MiniKafka kafka =
                    new MiniKafka(folder, RunningBroker.start(TestSettings.ofBroker(folder, brokerProperties)));
            folder.cleanUp();
            return kafka;
        } catch (IOException e) {
            folder.close();
            throw new UncheckedIOException(e);
        } catch (Throwable t) {
            folder.close();
            throw t;
        }
    }

    /** The broker's address, for {@code bootstrap.servers}. */
    public String bootstrapServers() {
        return broker.bootstrapServers();
    }

    /** The address of the broker's schema registry, for {@code schema.registry.url}. */
    public String schemaRegistryUrl() {
        return new TestSchemas(broker).url();
    }

    /**
     * Adds a version to a subject, unless it has the schema, and returns the schema's id. Schemas stay from one test to the next. A name
     * in quotes, a union, and a schema with a record, enum or fixed are Avro, unless they have {@code $schema}. Other JSON is a JSON
     * Schema, and the rest is Protobuf.
     *
     * @throws IllegalStateException if the schema is invalid or incompatible
     */
    public int registerSchema(String subject, String text) {
        return registerSchema(subject, TestSchemas.typeOf(text).name(), text);
    }

    /** The same for a schema of the type {@code AVRO}, {@code PROTOBUF} or {@code JSON}. */
    public int registerSchema(String subject, String type, String text) {
        SchemaType known = Arrays.stream(SchemaType.values())
                .filter(one -> one.name().equals(type))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(
                        "the type of a schema is " + type + "; allowed: " + Arrays.toString(SchemaType.values())));
        return new TestSchemas(broker).register(subject, new Schema(known, text));
    }

    /**
     * Properties for any Kafka client. Keys and values are text, and consumers read topics from the beginning. Kafka
     * Streams commits often and begins without state.
     *
     * @param namesAndValues properties to add or to replace: a name, its value, the next name …
     */
    public Properties properties(String... namesAndValues) {
        return TestSettings.ofClients(
                bootstrapServers(),
                schemaRegistryUrl(),
                folder.newStreamsState().toString(),
                namesAndValues);
    }

    /** Creates a topic with one partition. */
    public MiniKafka createTopic(String name) {
        return createTopic(name, 1);
    }

    /** Creates a topic, unless an earlier test has. Clients can use it when this returns. */
    public MiniKafka createTopic(String name, int partitions) {
        int existing = broker.registry().partitionCount(name);
        if (existing == 0) {
            Answers.await(broker.topics().create(Access.BROKER, new Topics.Spec(name, partitions, 1, Map.of())));
        } else if (existing != partitions) {
            throw new IllegalStateException(
                    "topic " + name + " exists with " + existing + " partitions, not " + partitions);
        }
        return this;
    }

    /** Writes a record, to the partition that Kafka's producer would choose. Key and value may be null. */
    public MiniKafka send(String topic, String key, String value) {
        return send(topic, key, value, Map.of());
    }

    /** Writes a record with headers. */
    public MiniKafka send(String topic, String key, String value, Map<String, String> headers) {
        return send(topic, TestProducer.bytes(key), TestProducer.bytes(value), headers);
    }

    /** Writes a record that is not text. */
    public MiniKafka send(String topic, byte[] key, byte[] value, Map<String, String> headers) {
        producer.send(topic, key, value, headers);
        return this;
    }

    /** The records of a topic. */
    public TestTopic topic(String name) {
        return new TestTopic(this, name);
    }

    /** A consumer group. */
    public TestGroup group(String groupId) {
        return new TestGroup(this, groupId);
    }

    /** A share group. */
    public TestQueue queue(String groupId) {
        return new TestQueue(this, groupId);
    }

    /**
     * Waits until consumers of the group read every partition of their topics. After that they miss no record, not even
     * with {@code auto.offset.reset=latest}. Waiting for the assignment alone would not be enough. The same holds for the
     * workers of a share group.
     *
     * @throws AssertionError after 10 s, with what the broker knows. {@code -Dminikafka.test.timeout=30s} makes it 30 s
     */
    public MiniKafka awaitAssigned(String groupId) {
        group(groupId).awaitAssigned();
        return this;
    }

    /** The broker's clock, which a test can move ahead. */
    public BrokerTime clock() {
        return new BrokerTime(broker);
    }

    /** The faults of the broker and its connections in this test. */
    public Faults faults() {
        return broker.faults();
    }

    /** All clients with this {@code client.id}. */
    public TestClient client(String clientId) {
        return new TestClient(clientId, broker.faults());
    }

    /** Stops the broker and starts it again, at the same address and with the same records. Clients connect again. */
    public MiniKafka restart() {
        broker.restart();
        return this;
    }

    /** As {@link #restart}, but without a clean stop, as if the process was killed. Open requests get no answer. */
    public MiniKafka kill() {
        broker.kill();
        return this;
    }

    RunningBroker broker() {
        return broker;
    }

    /** A message for a test that has waited in vain. */
    BrokerReport report(String headline) {
        StringBuilder beginning = new StringBuilder(headline);
        broker.forgottenRecords()
                .forEach((topic, count) -> beginning
                        .append(System.lineSeparator())
                        .append("The reset before this test removed " + count + (count == 1 ? " record" : " records")
                                + " from topic " + topic + "; @MiniKafkaTest(reset = NEVER) turns it off"));
        return new BrokerReport(broker, beginning.toString());
    }

    /** Waits for the test's turn, and forgets what earlier tests have left. If this returns, {@link #endTest} has to follow. */
    void beginTest(Class<?> testClass, MiniKafkaTest.Reset reset) {
        if (turns.begin(testClass, reset) && reset == MiniKafkaTest.Reset.EACH_TEST) {
            try {
                broker.forgetRecords();
            } catch (Throwable t) {
                turns.end();
                throw t;
            }
        }
    }

    /** Throws an {@link AssertionError} if a fault of the test was without effect. */
    void endTest() {
        try {
            broker.faults().end();
        } finally {
            turns.end();
        }
    }

    /**
     * Stops the broker and deletes its files. With {@code -Dminikafka.test.keep=true} they stay, for {@code dump-log}.
     *
     * @throws AssertionError if a scripted fault was without effect
     */
    @Override
    public void close() {
        try {
            broker.close();
        } finally {
            folder.close();
        }
        if (turns.isIdle()) { // otherwise the test reports it: Spring only logs what closing a context throws
            broker.faults().end();
        }
    }
}
