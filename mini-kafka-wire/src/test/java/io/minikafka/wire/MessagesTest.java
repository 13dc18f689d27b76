package io.minikafka.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import io.minikafka.wire.client.FetchRequest;
import io.minikafka.wire.message.ApiSpecs;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Random;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.kafka.common.message.ApiMessageType;
import org.apache.kafka.common.protocol.Message;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.common.protocol.types.Schema;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Compares each message in each version with the class that kafka-clients has for it. */
final class MessagesTest {
    private static final long SEED = 20260101;
    private static final int ROUNDS = 5;
    /** The messages have a few KB; the rest is for classes that are loaded meanwhile. A hostile length asks for GBs. */
    private static final long MOST_ALLOCATED_BYTES = 1_000_000;

    static Stream<Class<?>> read() throws IOException, URISyntaxException {
        return messages(type -> Arrays.stream(type.getConstructors()).anyMatch(made -> made.getParameterCount() == 2));
    }

    static Stream<Class<?>> written() throws IOException, URISyntaxException {
        return messages(type -> Arrays.stream(type.getMethods())
                .anyMatch(method -> method.getName().equals("write")));
    }

    /** Of the broker's side and of the client's. */
    private static Stream<Class<?>> messages(Predicate<Class<?>> which) throws IOException, URISyntaxException {
        return Stream.concat(beside(ApiSpecs.class), beside(FetchRequest.class)).filter(which);
    }

    private static Stream<Class<?>> beside(Class<?> one) throws IOException, URISyntaxException {
        Path folder =
                Path.of(one.getResource(one.getSimpleName() + ".class").toURI()).getParent();
        try (Stream<Path> files = Files.list(folder)) {
            return files
                    .map(file -> file.getFileName().toString().replace(".class", ""))
                    .filter(name -> !name.contains("$"))
                    .sorted()
                    .<Class<?>>map(name -> typeOf(one.getPackageName() + "." + name))
                    .toList()
                    .stream();
        }
    }

    private static Class<?> typeOf(String name) {
        try {
            return Class.forName(name);
        } catch (ClassNotFoundException e) {
            throw new AssertionError(e);
        }
    }

    @ParameterizedTest
    @MethodSource("read")
    void readsWhatKafkaReads(Class<?> type) throws ReflectiveOperationException {
        forEachVersion(type, true, (kafka, version, bytes) -> {
            ByteBuf frame = Unpooled.wrappedBuffer(bytes);

            Object ours = read(type, frame, version);

            assertThat(frame.readableBytes()).isZero();
            KafkaMessage.assertSame(type.getSimpleName(), ours, kafka.read(bytes, version));
        });
    }

    @ParameterizedTest
    @MethodSource("written")
    void writesWhatKafkaWrites(Class<?> type) throws ReflectiveOperationException {
        forEachVersion(type, false, (kafka, version, bytes) -> {
            Message theirs = kafka.read(bytes, version);
            Object ours = KafkaMessage.copy(theirs, type);
            ByteBuf head = Unpooled.buffer();
            WireWriter out = new WireWriter(head);

            type.getMethod("write", WireWriter.class, int.class).invoke(ours, out, version);

            ByteBuf sent = withRecords(head, out);
            assertThat(sent.nioBuffer())
                    .isEqualTo(MessageUtil.toByteBufferAccessor(theirs, (short) version)
                            .buffer());
        });
    }

    /** What a client receives. */
    private static ByteBuf withRecords(ByteBuf head, WireWriter out) {
        ByteBuf sent = Unpooled.buffer();
        int size = head.readableBytes() + out.recordsBytes();
        for (WireWriter.Cut cut : out.cuts()) {
            sent.writeBytes(head, cut.position() - head.readerIndex());
            sent.writeBytes(
                    ((KafkaMessage.BytesOfRecords) cut.records()).bytes().duplicate());
        }
        sent.writeBytes(head);
        assertThat(sent.readableBytes()).isEqualTo(size);
        return sent;
    }

    @ParameterizedTest
    @MethodSource("read")
    void refusesEveryTruncatedMessage(Class<?> type) throws ReflectiveOperationException {
        forEachVersion(type, true, 2, (kafka, version, bytes) -> {
            int step = 1 + bytes.length / 100;
            for (int length = (bytes.length - 1) % step; length < bytes.length; length += step) {
                ByteBuf frame = Unpooled.wrappedBuffer(bytes, 0, length);
                try {
                    read(type, frame, version);
                    fail("version " + version + " was read from " + length + " of " + bytes.length + " bytes");
                } catch (MalformedMessageException e) {
                    assertThat(e).hasMessageMatching("(" + type.getSimpleName() + "|tagged fields).*: .*");
                }
            }
        });
    }

    /** Overwrites bytes by the ones that make the largest lengths. */
    @ParameterizedTest
    @MethodSource("read")
    void allocatesLittleForHostileLengths(Class<?> type) throws ReflectiveOperationException {
        Random random = new Random(SEED);
        var threads = (com.sun.management.ThreadMXBean) ManagementFactory.getThreadMXBean();
        forEachVersion(type, true, (kafka, version, bytes) -> {
            byte[] hostile = {(byte) 0x7f, (byte) 0xff, (byte) 0xff, (byte) 0xff, (byte) 0x07};
            int at = random.nextInt(bytes.length + 1);
            System.arraycopy(hostile, 0, bytes, at, Math.min(hostile.length, bytes.length - at));
            readHostile(type, bytes, version); // loads the classes, which allocates too
            long before = threads.getCurrentThreadAllocatedBytes();
            String refusal = readHostile(type, bytes, version);
            long allocated = threads.getCurrentThreadAllocatedBytes() - before;
            assertThat(allocated).isLessThan(MOST_ALLOCATED_BYTES);
            assertThat(refusal).contains(": ");
        });
    }

    /** Returns why the bytes are refused, or that they are read. */
    private static String readHostile(Class<?> type, byte[] bytes, int version) throws ReflectiveOperationException {
        try {
            read(type, Unpooled.wrappedBuffer(bytes), version);
            return "read: all";
        } catch (MalformedMessageException e) {
            return e.getMessage();
        }
    }

    @Test
    void theTableHasTheVersionsOfKafka() {
        for (ApiSpec api : ApiSpecs.ALL) {
            ApiMessageType kafka = ApiMessageType.fromApiKey((short) api.key());

            assertThat(api.name()).isEqualTo(kafka.name);
            assertThat(api.lowestVersion()).isEqualTo(kafka.lowestSupportedVersion());
            assertThat(api.highestVersion()).isEqualTo(kafka.highestSupportedVersion(true));
            for (int version = api.lowestVersion(); version <= api.highestVersion(); version++) {
                int header = version >= api.firstFlexibleVersion() ? 2 : 1;
                assertThat(header).as(api.toString()).isEqualTo(kafka.requestHeaderVersion((short) version));
            }
        }
    }

    @ParameterizedTest
    @MethodSource("sent")
    void aClientsRequestNamesItsApi(Class<?> type) throws ReflectiveOperationException {
        ApiSpec api = (ApiSpec) type.getField("API").get(null);

        assertThat(api.name() + "Request").isEqualTo(type.getSimpleName());
        assertThat(ApiSpecs.ALL).contains(api);
    }

    static Stream<Class<?>> sent() throws IOException, URISyntaxException {
        return messages(ClientRequest.class::isAssignableFrom);
    }

    private static Object read(Class<?> type, ByteBuf frame, int version) throws ReflectiveOperationException {
        Constructor<?> constructor = type.getConstructor(WireReader.class, int.class);
        try {
            return constructor.newInstance(new WireReader(frame), version);
        } catch (InvocationTargetException e) {
            if (e.getCause() instanceof MalformedMessageException malformed) {
                throw malformed;
            }
            throw e;
        }
    }

    private static void forEachVersion(Class<?> type, boolean withUnknownTags, Check check)
            throws ReflectiveOperationException {
        forEachVersion(type, withUnknownTags, ROUNDS, check);
    }

    private static void forEachVersion(Class<?> type, boolean withUnknownTags, int rounds, Check check)
            throws ReflectiveOperationException {
        KafkaMessage kafka = new KafkaMessage(type.getSimpleName());
        Schema[] schemas = kafka.schemas();
        RandomMessage random = new RandomMessage(SEED, withUnknownTags);
        for (int version = 0; version < schemas.length; version++) {
            for (int round = 0; schemas[version] != null && round < rounds; round++) {
                try {
                    check.run(kafka, version, random.of(schemas[version]));
                } catch (AssertionError | RuntimeException | ReflectiveOperationException e) {
                    throw new AssertionError(
                            type.getSimpleName() + " version " + version + ", round " + round + " of seed " + SEED, e);
                }
            }
        }
    }

    private interface Check {
        void run(KafkaMessage kafka, int version, byte[] bytes) throws ReflectiveOperationException;
    }
}
