package io.minikafka.cli.demo;

import io.minikafka.common.serialization.StringDeserializer;
import io.minikafka.consumer.AcknowledgeType;
import io.minikafka.consumer.ConsumerRecord;
import io.minikafka.consumer.MiniKafkaShareConsumer;
import io.minikafka.consumer.ShareConsumer;
import io.minikafka.consumer.WakeupException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * A worker of {@link QueueDemo}, which runs as its own process. Reports on standard output each job that it takes, and what
 * it has made of it. Ends when its standard input is closed, so that it never outlives the demo.
 */
@Command(name = "demo-worker", hidden = true)
public final class DemoWorkerCommand implements Callable<Integer> {
    private static final int WORK_MS = 25;

    @Option(names = "--broker", required = true)
    private String broker;

    @Option(names = "--name", required = true)
    private String name;

    @Override
    public Integer call() throws InterruptedException {
        Map<String, String> settings = Map.of(
                "bootstrap.servers",
                broker,
                "client.id",
                name,
                "group.id",
                QueueDemo.GROUP,
                "share.acknowledgement.mode",
                "explicit",
                "share.acquire.mode",
                "record_limit",
                "max.poll.records",
                "1");
        StringDeserializer text = new StringDeserializer();
        try (ShareConsumer<String, String> worker = new MiniKafkaShareConsumer<>(settings, text, text)) {
            CountDownLatch over = new CountDownLatch(1);
            DemoConsumerCommand.atEndOfInput(() -> {
                worker.wakeup();
                over.countDown();
            });
            worker.subscribe(List.of(QueueDemo.TOPIC));
            while (true) {
                for (ConsumerRecord<String, String> record : worker.poll(Duration.ofSeconds(1))) {
                    worker.acknowledge(record, work(record, over) ? AcknowledgeType.ACCEPT : AcknowledgeType.RELEASE);
                }
            }
        } catch (WakeupException e) {
            return 0; // the demo is over
        }
    }

    private boolean work(ConsumerRecord<String, String> record, CountDownLatch over) throws InterruptedException {
        int job = Integer.parseInt(record.value());
        int delivery = record.deliveryCount().orElseThrow();
        report("took", job, delivery);
        if (job == QueueDemo.FATAL_JOB && delivery == 1) {
            over.await(); // so that it is certain to hold a job when it is killed
            return false;
        }
        TimeUnit.MILLISECONDS.sleep(WORK_MS);
        boolean done = job != QueueDemo.FAILING_JOB;
        report(done ? "did" : "failed", job, delivery);
        return done;
    }

    /** One write, so that lines of two processes do not mix. */
    private void report(String what, int job, int delivery) {
        System.out.print(name + " " + what + " " + job + " " + delivery + "\n");
        System.out.flush();
    }
}
