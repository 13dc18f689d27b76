package io.minikafka.compatibility.contracts;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ShareConsumer;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.BeforeEach;

/** Gives each test a topic, and a share group that reads it from the beginning. */
abstract class ShareContract extends ClientContract {
    static final Duration LONG = Duration.ofMinutes(10);

    String jobs;

    @Override
    final Map<String, String> brokerSettings() {
        return Map.of("group.share.heartbeat.interval.ms", "100");
    }

    @BeforeEach
    final void createQueue() throws Exception {
        jobs = topic(1);
        configureGroup("share.auto.offset.reset", "earliest");
    }

    final void configureGroup(String name, String value) throws Exception {
        var set = new AlterConfigOp(new ConfigEntry(name, value), AlterConfigOp.OpType.SET);
        admin().incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.GROUP, group()), List.of(set)))
                .all()
                .get();
    }

    final ShareConsumer<String, String> worker(Object... overrides) {
        ShareConsumer<String, String> worker = shareConsumer(overrides);
        worker.subscribe(List.of(jobs));
        return worker;
    }

    final ShareConsumer<String, String> explicitWorker() {
        return worker("share.acknowledgement.mode", "explicit");
    }

    /** Writes a record, and polls until the worker has it. */
    final ConsumerRecord<String, String> giveJobTo(ShareConsumer<String, String> worker) {
        write(jobs, 0, "job");
        return read(worker::poll, 1).get(0);
    }

    final int members() throws Exception {
        return admin().describeShareGroups(List.of(group()))
                .all()
                .get()
                .get(group())
                .members()
                .size();
    }
}
