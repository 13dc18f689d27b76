package io.minikafka.benchmarks.worker;

import com.rabbitmq.client.Address;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import com.rabbitmq.client.Delivery;
import com.rabbitmq.client.MessageProperties;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Quorum queues through RabbitMQ's Java client. AMQP does not confirm an acknowledgement. But a worker gets no record beyond its
 * prefetch count before the queue has stored one, so it waits for the same thing as {@code commitSync}.
 */
final class RabbitQueues implements QueueClients {
    private static final int UNCONFIRMED = 2000;

    @Override
    public void create(String address, String queue, int partitions, Map<String, String> groupConfigs) {
        Channel channel = connect(address);
        call(() -> channel.queueDeclare(queue, true, false, false, Map.of("x-queue-type", "quorum")));
        channel.getConnection().abort();
    }

    @Override
    public void delete(String address, String queue) {
        Channel channel = connect(address);
        call(() -> channel.queueDelete(queue));
        channel.getConnection().abort();
    }

    @Override
    public Clients.Sending producer(String address, Map<String, String> settings, Clients.Done done) {
        Channel channel = connect(address);
        call(channel::confirmSelect);
        return new Clients.Sending() {
            private int unconfirmed;

            @Override
            public void send(String queue, byte[] value) {
                run(() -> channel.basicPublish("", queue, MessageProperties.MINIMAL_PERSISTENT_BASIC, value));
                if (++unconfirmed == UNCONFIRMED) {
                    flush();
                }
            }

            @Override
            public void send(String queue, int partition, byte[] value) {
                send(queue, value);
            }

            @Override
            public void flush() {
                run(channel::waitForConfirmsOrDie);
                for (; unconfirmed > 0; unconfirmed--) {
                    done.done(null);
                }
            }

            @Override
            public void close() {
                flush();
                channel.getConnection().abort();
            }
        };
    }

    @Override
    public Working worker(String address, String queue, int records) {
        Channel channel = connect(address);
        BlockingQueue<Delivery> delivered = new LinkedBlockingQueue<>();
        run(() -> channel.basicQos(records));
        call(() -> channel.basicConsume(queue, false, (tag, delivery) -> delivered.add(delivery), tag -> {}));
        return new Working() {
            @Override
            public int work(long waitMillis, Consumer<byte[]> values) {
                Delivery first = call(() -> delivered.poll(waitMillis, TimeUnit.MILLISECONDS));
                if (first == null) {
                    return 0;
                }
                List<Delivery> all = new ArrayList<>(List.of(first));
                delivered.drainTo(all);
                all.forEach(delivery -> values.accept(delivery.getBody()));
                run(() -> channel.basicAck(all.get(all.size() - 1).getEnvelope().getDeliveryTag(), true));
                return all.size();
            }

            @Override
            public void close() {
                channel.getConnection().abort();
            }
        };
    }

    /** Connects to the first node. It declares the queues, and so leads them. */
    private static Channel connect(String address) {
        Connection connection =
                call(() -> new ConnectionFactory().newConnection(List.of(Address.parseAddresses(address)[0])));
        return call(connection::createChannel);
    }

    private interface Step {
        void run() throws Exception;
    }

    private static void run(Step step) {
        call(() -> {
            step.run();
            return null;
        });
    }

    private static <T> T call(Callable<T> step) {
        try {
            return step.call();
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }
}
