package io.minikafka.it.clients;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.minikafka.common.serialization.StringDeserializer;
import io.minikafka.consumer.listener.Listener;
import io.minikafka.consumer.listener.ListenerBuilder;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;

/**
 * A listener that appends "begin" and "end" lines for each record to a file that several processes share. It also runs with the
 * jars of the last release.
 */
final class ListenerMain {
    private ListenerMain() {}

    /** The arguments are the address, the topic and group, the file, a seed that also names the process, and "group" or "queue". */
    public static void main(String[] args) throws Exception {
        Map<String, String> settings =
                new HashMap<>(Map.of("bootstrap.servers", args[0], "group.id", args[1], "client.id", args[3]));
        ListenerBuilder<String, String> builder;
        if (args[4].equals("queue")) {
            builder = Listener.forQueue(settings, args[1]);
        } else {
            settings.putAll(Map.of(
                    "auto.offset.reset", "earliest", "auto.commit.interval.ms", "20", "session.timeout.ms", "2000"));
            builder = Listener.forGroup(settings, args[1]);
        }
        Random random = new Random(Long.parseLong(args[3]));
        try (OutputStream history = new FileOutputStream(args[2], true);
                Listener listener = builder.deserializers(new StringDeserializer(), new StringDeserializer())
                        .concurrency(8)
                        .retries(100, Duration.ofMillis(1))
                        .start(record -> {
                            if (random.nextInt(50) == 0) {
                                throw new IOException("a failure to retry");
                            }
                            String event = " " + args[3] + " " + record.key() + " " + record.value() + "\n";
                            history.write(("begin" + event).getBytes(UTF_8));
                            Thread.sleep(random.nextInt(30) == 0 ? 400 : random.nextInt(10)); // commits pass meanwhile
                            history.write(("end" + event).getBytes(UTF_8));
                        })) {
            listener.await();
        }
    }
}
