package io.minikafka.it.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.minikafka.it.cli.CliTestBase;
import io.minikafka.it.cli.Ran;
import java.time.Duration;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** {@code doctor} and a queue that has all problems at once. */
final class QueueDoctorTest extends CliTestBase {
    private static final Duration PATIENCE = Duration.ofMinutes(1);
    private static final String RECEIVE = "{'group':'printers','topics':['prints'],'maxWaitMs':100}";

    /** @param params JSON with ' for " */
    private static JsonNode rpc(String method, String params) {
        return ok(run("rpc", method, params.replace('\'', '"'), "--json"))
                .json()
                .get(0);
    }

    private static void answerNext(String how) {
        JsonNode receipt =
                await().atMost(PATIENCE).until(() -> rpc("receive", RECEIVE).findValue("receipt"), Objects::nonNull);
        rpc("acknowledge", "{'group':'printers','" + how + "':['" + receipt.asText() + "']}");
    }

    @Test
    void itNamesTheKeyTheDeadLetterTopicAndTheRetention() {
        rpc(
                "createTopics",
                "{'topics':[{'name':'prints','partitions':1,'configs':{'retention.ms':'864000000'}},"
                        + "{'name':'dlq','partitions':1,'configs':{'errors.deadletterqueue.group.enable':'true'}}]}");
        rpc(
                "alterConfigs",
                "{'groups':[{'name':'printers','set':{'share.auto.offset.reset':'earliest','share.ordering':'key',"
                        + "'share.redelivery.backoff.ms':'3600000','share.partition.max.waiting.records':'4',"
                        + "'errors.deadletterqueue.topic.name':'dlq'}}]}");
        rpc("deleteTopics", "{'topics':['dlq']}");
        long oldMs = System.currentTimeMillis() - Duration.ofDays(9).toMillis();
        rpc(
                "produce",
                "{'partitions':[{'topic':'prints','partition':0,'records':[{'value':'x','timestamp':" + oldMs + "}"
                        + ",{'key':'hall','value':'menu'}".repeat(9) + "]}]}");
        answerNext("reject");
        answerNext("release");

        await().atMost(PATIENCE).untilAsserted(() -> {
            rpc("receive", RECEIVE); // the queue reads on while a worker asks
            Ran doctor = run("doctor", "--timeout", "60");

            assertThat(doctor.out())
                    .containsPattern("FAIL +queues +printers cannot copy 1 dead record to its dead-letter topic: .*dlq")
                    .contains("waiting.records in prints-0 (because of offset 1 with the key \"hall\")")
                    .contains("printers in prints is 9 days old, and retention.ms deletes records after 10 days");
            assertThat(doctor.status()).isOne();
        });
    }
}
