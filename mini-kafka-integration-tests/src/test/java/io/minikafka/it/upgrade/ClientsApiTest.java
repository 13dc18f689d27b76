package io.minikafka.it.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.admin.Admin;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.acl.Acl;
import io.minikafka.common.config.ConfigException;
import io.minikafka.common.config.Key;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.formats.SchemaType;
import io.minikafka.common.micrometer.MiniKafkaClientMetrics;
import io.minikafka.common.mirror.NewMirror;
import io.minikafka.common.record.Header;
import io.minikafka.common.record.Headers;
import io.minikafka.common.record.TimestampType;
import io.minikafka.common.schema.Schema;
import io.minikafka.common.serialization.Serializer;
import io.minikafka.consumer.Consumer;
import io.minikafka.consumer.listener.Listener;
import io.minikafka.consumer.opentelemetry.TracingConsumerInterceptor;
import io.minikafka.doubles.PublicApi;
import io.minikafka.producer.Producer;
import io.minikafka.producer.opentelemetry.TracingProducerInterceptor;
import io.minikafka.serializers.AvroSerializer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The clients have all that they had in the last release. */
@Tag("quick")
final class ClientsApiTest {
    /** One class of each package for applications. */
    private static final List<Class<?>> PACKAGES = List.of(
            Producer.class,
            Consumer.class,
            Listener.class,
            MiniKafkaClientMetrics.class,
            TracingProducerInterceptor.class,
            TracingConsumerInterceptor.class,
            Admin.class,
            TopicPartition.class,
            Acl.class,
            ErrorCode.class,
            Serializer.class,
            AvroSerializer.class,
            Schema.class,
            NewMirror.class);

    /** The classes for applications in other packages. */
    @SuppressWarnings("deprecation") // they stay, too
    private static final List<Class<?>> CLASSES = List.of(
            Header.class,
            Headers.class,
            TimestampType.class,
            SchemaType.class,
            ConfigException.class,
            Key.class,
            io.minikafka.common.rpc.BrokerException.class,
            io.minikafka.common.rpc.ErrorCode.class);

    @Test
    void nothingOfTheLastReleaseIsGoneOrChanged() throws IOException, ClassNotFoundException {
        List<Class<?>> classes = new ArrayList<>(CLASSES);
        for (Class<?> member : PACKAGES) {
            classes.addAll(PublicApi.packageOf(member));
        }

        PublicApi.of(classes).checkAgainst(Path.of("src/test/released-api.txt"));
    }

    @Test
    void theDocsNameWhatIsCompared() throws IOException {
        String page = Files.readString(Path.of("../docs/reference/stability.md"));

        PACKAGES.forEach(member -> assertThat(page).contains("`" + member.getPackageName() + "`"));
        CLASSES.forEach(type -> assertThat(page).contains("`" + type.getName() + "`"));
    }
}
