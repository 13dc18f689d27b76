package io.minikafka.it.soak;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.minikafka.common.TopicPartition;
import io.minikafka.doubles.JavaProcess;
import io.minikafka.it.clients.RestartedBroker;
import io.minikafka.testing.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;

/** The brokers of a {@link QueueSoak}, and the way in which they fail. */
interface FailingBrokers extends AutoCloseable {
    void start();

    String addresses();

    default int replicas() {
        return 1;
    }

    /** Lets a broker fail, and returns when it runs again. */
    void failOnce(Jobs jobs) throws IOException, InterruptedException;

    @Override
    void close();

    /** kill -9 of the only broker. */
    final class Single implements FailingBrokers {
        private final RestartedBroker broker;

        Single(Path folder) throws IOException {
            broker = new RestartedBroker(folder, Soak.BROKER);
        }

        @Override
        public void start() {
            broker.start();
        }

        @Override
        public String addresses() {
            return broker.address();
        }

        @Override
        public void failOnce(Jobs jobs) {
            broker.kill();
            broker.start();
        }

        @Override
        public void close() {
            broker.close();
        }
    }

    /** kill -9 of each of three brokers in turn, so that leaders, the coordinator and the controller die. */
    final class Cluster implements FailingBrokers {
        private final BrokerProcesses brokers;
        private final Random random;
        private int kills;

        Cluster(Path folder, Random random) throws IOException {
            this.brokers = new BrokerProcesses(folder, 3, Optional.empty());
            this.random = random;
        }

        @Override
        public void start() {
            brokers.startAll();
        }

        @Override
        public String addresses() {
            return brokers.addresses();
        }

        @Override
        public int replicas() {
            return brokers.ids().size();
        }

        @Override
        public void failOnce(Jobs jobs) {
            int id = brokers.ids().get(kills++ % replicas());
            brokers.kill(id);
            LockSupport.parkNanos(Duration.ofMillis(random.nextInt(3000)).toNanos());
            brokers.start(List.of(id));
        }

        @Override
        public void close() {
            brokers.close();
        }
    }

    /** The only broker loses its power, and with it some of what is not synced. */
    final class PowerCuts implements FailingBrokers {
        private final Path folder;
        private final String flushPolicy;
        private final Random random;
        private final int port = FreePorts.choose(1).get(0);
        private JavaProcess broker; // null before the start
        private int cuts;

        /** @param flushPolicy for the state of groups */
        PowerCuts(Path folder, String flushPolicy, Random random) {
            this.folder = folder;
            this.flushPolicy = flushPolicy;
            this.random = random;
        }

        @Override
        public void start() {
            List<String> words = new ArrayList<>(List.of(
                    "-Xmx256m",
                    "-Dio.netty.transport.noNative=true", // epoll sends only from the JDK's own file channels
                    "-cp",
                    System.getProperty("java.class.path"),
                    PowerCutBroker.class.getName(),
                    Long.toString(random.nextLong()),
                    disk(cuts).toString(),
                    disk(cuts + 1).toString(),
                    "port=" + port,
                    "log.flush.policy=" + flushPolicy));
            words.addAll(0, JavaProcess.FATAL_ASSERTIONS);
            words.addAll(List.of(Soak.BROKER));
            AtomicBoolean isReady = new AtomicBoolean();
            broker = JavaProcess.start(words, errors(), line -> isReady.compareAndSet(false, line.equals("ready")));
            await().atMost(Jobs.PATIENCE).until(() -> isReady.get() || !broker.isAlive());
            assertThat(isReady).as("the broker runs; see " + errors()).isTrue();
        }

        private Path disk(int number) {
            return folder.resolve("disk-" + number);
        }

        private Path errors() {
            return folder.resolve("broker.err");
        }

        @Override
        public String addresses() {
            return "127.0.0.1:" + port;
        }

        /** The workers go on. The producer pauses, so that the logs show which jobs are lost. */
        @Override
        public void failOnce(Jobs jobs) throws IOException, InterruptedException {
            Map<TopicPartition, Long> starts = jobs.firstOffsets();
            jobs.stopWriting();
            broker.tell("cut");
            assertThat(broker.awaitEnd()).as("the exit status; see " + errors()).isZero();
            BrokerFiles.delete(disk(cuts++));
            Files.writeString(disk(cuts).resolve("data/.lock"), "process 1, broker 1\nan earlier boot\n");
            start();
            jobs.findLost(starts);
            jobs.startWriting();
        }

        @Override
        public void close() {
            if (broker != null) {
                broker.close();
            }
        }
    }
}
