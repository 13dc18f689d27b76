package io.minikafka.it.security;

import io.minikafka.admin.MiniKafkaAdmin;
import io.minikafka.broker.feature.mirror.source.Source;
import io.minikafka.broker.feature.mirror.source.SourceConfig;
import io.minikafka.cli.connection.SourceConfigFile;
import io.minikafka.common.serialization.StringDeserializer;
import io.minikafka.common.serialization.StringSerializer;
import io.minikafka.consumer.MiniKafkaConsumer;
import io.minikafka.it.cli.CliTestBase;
import io.minikafka.it.cli.Ran;
import io.minikafka.producer.MiniKafkaProducer;
import io.minikafka.producer.ProducerRecord;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Everything that connects to a broker with a client's TLS settings. */
enum TlsClient {
    ADMIN,
    PRODUCER,
    CONSUMER,
    COMMAND,
    MIRROR;

    private static final String TOPIC = "probe";

    /** Connects and gets one answer, or throws. */
    void ask(String address, Map<String, String> settings, Path folder) throws Exception {
        Map<String, String> all = new HashMap<>(settings);
        all.put("bootstrap.servers", address);
        switch (this) {
            case ADMIN -> {
                try (MiniKafkaAdmin admin = new MiniKafkaAdmin(all)) {
                    admin.listTopics().join();
                }
            }
            case PRODUCER -> {
                try (var producer = new MiniKafkaProducer<>(all, new StringSerializer(), new StringSerializer())) {
                    producer.send(new ProducerRecord<>(TOPIC, "value")).get();
                }
            }
            case CONSUMER -> consume(all);
            case COMMAND -> {
                String file = write(settings, folder).toString();
                Ran ran = CliTestBase.run("topics", "list", "--command-config", file, "--bootstrap-server", address);
                if (ran.status() != 0) {
                    throw new IOException(ran.err());
                }
            }
            case MIRROR -> mirror(SourceConfig.of(address, SourceConfigFile.read(write(settings, folder), any -> {})));
        }
    }

    private static void consume(Map<String, String> settings) {
        settings.put("group.id", "probes");
        try (var consumer = new MiniKafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of(TOPIC));
            while (consumer.assignment().isEmpty()) {
                consumer.poll(Duration.ofMillis(20));
            }
        }
    }

    private static void mirror(SourceConfig config) {
        EventLoopGroup loop = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
        try {
            CompletableFuture.completedFuture(Source.open(config, loop.next()))
                    .thenComposeAsync(Source::metadata, loop)
                    .join();
        } finally {
            loop.shutdownGracefully(0, 1, TimeUnit.SECONDS).syncUninterruptibly();
        }
    }

    private static Path write(Map<String, String> settings, Path folder) throws IOException {
        Properties properties = new Properties();
        properties.putAll(settings);
        Path file = Files.createTempFile(folder, "client", ".properties");
        try (Writer out = Files.newBufferedWriter(file)) {
            properties.store(out, null);
        }
        return file;
    }
}
