package io.minikafka.admin;

import static io.minikafka.admin.ScriptedBroker.HANG_UP;
import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.common.formats.SchemaType;
import io.minikafka.common.schema.Schema;
import io.minikafka.common.schema.SchemaVersion;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
final class SchemaCallsTest {
    @Test
    void aDeleteThatNamesTheLastVersionIsRetried() {
        SchemaVersion last = new SchemaVersion("s", 2, 7, "", false, new Schema(SchemaType.AVRO, ""));
        try (ScriptedBroker broker = new ScriptedBroker(HANG_UP, "{\"versions\":[1,2]}");
                MiniKafkaAdmin admin = new MiniKafkaAdmin(Map.of("bootstrap.servers", broker.address()))) {
            assertThat(admin.schemas()
                            .deleteSchemas("s", SchemaVersion.ALL, last)
                            .join())
                    .containsExactly(1, 2);

            assertThat(broker.requests())
                    .hasSize(2)
                    .containsOnly("deleteSchemas {\"subject\":\"s\",\"lastVersion\":2,\"lastId\":7}");
        }
    }
}
