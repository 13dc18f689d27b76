package io.minikafka.it.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.doubles.RawClient;
import io.minikafka.it.BrokerTestBase;
import io.minikafka.it.Dump;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/** What a share group leaves in the data folder. */
final class ShareGroupRecordsTest extends BrokerTestBase {
    @Test
    void dumpLogShowsItsRecords() throws IOException {
        start();

        RawClient client = connect();
        createTopic(client, "jobs", 1);

        client.call(
                        "alterOffsets",
                        "{groupId:'mailers',share:true,partitions:[{topic:'jobs',partition:0,to:'earliest'}]}")
                .result();
        stop();

        Dump dump = Dump.run(folder.resolve("data/__consumer_offsets-0").toString());
        assertThat(dump.status()).as(dump.err()).isZero();
        assertThat(dump.out()).contains("mailers", "createdMs", "unfinished");
        start();
    }
}
