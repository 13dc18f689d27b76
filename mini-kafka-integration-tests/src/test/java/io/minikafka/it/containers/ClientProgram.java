package io.minikafka.it.containers;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * Apache Kafka's clients on the host of the {@link Engine}. Each line of standard input is a command, and gets one line that
 * begins with {@link #RESULT}. A failure ends the program.
 */
public final class ClientProgram {
    static final String RESULT = "result: ";
    private static final int PARTITIONS = 3;

    private final Semaphore acknowledged = new Semaphore(0);
    private String bootstrap = "";
    private String topic = "";
    private CompletableFuture<Integer> written = CompletableFuture.completedFuture(0);
    private volatile boolean writes;

    private ClientProgram() {}

    public static void main(String[] args) throws Exception {
        ClientProgram program = new ClientProgram();
        BufferedReader commands = new BufferedReader(new InputStreamReader(System.in, UTF_8));
        Thread.setDefaultUncaughtExceptionHandler((thread, failure) -> {
            failure.printStackTrace();
            Runtime.getRuntime().halt(1);
        });
        for (String line = commands.readLine(); line != null; line = commands.readLine()) {
            System.out.println(RESULT + program.obey(List.of(line.split(" "))));
        }
        System.exit(0);
    }

    private String obey(List<String> words) throws Exception {
        return switch (words.get(0)) {
            case "publish" -> publish(Integer.parseInt(words.get(1)), words.get(2), Integer.parseInt(words.get(3)));
            case "write" -> beginToWrite(words.get(1), words.get(2), words.get(3));
            case "progress" -> awaitProgress();
            case "read" -> endAndRead();
            default -> throw new IllegalArgumentException(words.toString());
        };
    }

    /** Passes a port of the host on to a container. */
    private static String publish(int hostPort, String address, int port) throws IOException {
        ServerSocket server = new ServerSocket(hostPort, 50, InetAddress.getLoopbackAddress());
        inBackground(() -> {
            try (server) {
                while (true) {
                    Socket client = server.accept();
                    Socket container = new Socket(address, port);
                    inBackground(() -> pass(client, container));
                    inBackground(() -> pass(container, client));
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
        return "published";
    }

    private static void pass(Socket from, Socket to) {
        try (from;
                to) {
            to.setTcpNoDelay(true);
            from.getInputStream().transferTo(to.getOutputStream());
        } catch (IOException e) {
            // the other direction has closed both
        }
    }

    private static void inBackground(Runnable task) {
        new Thread(task).start();
    }

    /** Writes to a new topic until {@link #endAndRead}. Returns the addresses that the brokers name. */
    private String beginToWrite(String newBootstrap, String newTopic, String compression) throws Exception {
        bootstrap = newBootstrap;
        topic = newTopic;
        TreeSet<String> brokers = new TreeSet<>();
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", bootstrap))) {
            admin.describeCluster().nodes().get().forEach(node -> brokers.add(node.host() + ":" + node.port()));
            admin.createTopics(List.of(new NewTopic(topic, PARTITIONS, (short) brokers.size())))
                    .all()
                    .get();
        }
        writes = true;
        CompletableFuture<Integer> count = new CompletableFuture<>();
        written = count;
        inBackground(() -> count.complete(write(compression)));
        return String.join(",", brokers);
    }

    private int write(String compression) {
        Map<String, Object> settings =
                Map.of("bootstrap.servers", bootstrap, "compression.type", compression, "linger.ms", 20);
        try (KafkaProducer<String, String> producer =
                new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            int count = 0;
            do {
                producer.send(new ProducerRecord<>(topic, count % PARTITIONS, null, Integer.toString(count)))
                        .get();
                acknowledged.release();
                count++;
            } while (writes || count < PARTITIONS);
            return count;
        } catch (ExecutionException | InterruptedException e) {
            throw new IllegalStateException("a write has failed", e);
        }
    }

    /** Returns when each partition has taken another record. */
    private String awaitProgress() throws InterruptedException {
        acknowledged.drainPermits();
        acknowledged.acquire(PARTITIONS + 1);
        return "written";
    }

    private String endAndRead() {
        writes = false;
        List<Integer> expected = IntStream.range(0, written.join()).boxed().toList();
        List<Integer> read = new ArrayList<>();
        Map<String, Object> settings =
                Map.of("bootstrap.servers", bootstrap, "auto.offset.reset", "earliest", "fetch.max.wait.ms", 50);
        try (KafkaConsumer<String, String> consumer =
                new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(IntStream.range(0, PARTITIONS)
                    .mapToObj(i -> new TopicPartition(topic, i))
                    .toList());
            while (read.size() < expected.size()) {
                consumer.poll(Duration.ofMillis(100)).forEach(record -> read.add(Integer.parseInt(record.value())));
            }
        }
        return read.stream().sorted().toList().equals(expected) ? "each record once" : "other records: " + read;
    }
}
