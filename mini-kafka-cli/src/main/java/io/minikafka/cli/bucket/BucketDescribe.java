package io.minikafka.cli.bucket;

import io.minikafka.cli.connection.Session;
import io.minikafka.cli.connection.SessionCommand;
import io.minikafka.cli.terminal.Amount;
import io.minikafka.cli.terminal.Output;
import io.minikafka.cli.terminal.SafeText;
import io.minikafka.cli.terminal.TextTable;
import io.minikafka.common.api.DescribeBucket;
import java.time.Instant;
import picocli.CommandLine.Command;

/** {@code bucket describe}. */
@Command(
        name = "describe",
        description = {
            "Shows the times that a restore can reach, the last verification, the size of each topic in the newest restore point, and the"
                    + " faults and warnings of the backup.",
            "A fault does not change the exit code. To check the backup in a script, use doctor or bucket save."
        })
public final class BucketDescribe extends SessionCommand {
    @Override
    protected void run(Session session) {
        DescribeBucket.Result bucket = session.call(new DescribeBucket.Request());
        if (common.json()) {
            streams.out().json(bucket);
        } else if (bucket.url.isEmpty()) {
            streams.out()
                    .line("no bucket, so there is no continuous backup; the broker setting bucket.url turns it on"
                            + " (docs/operate/backup.md)");
            printFaults(bucket, streams.out());
        } else {
            print(bucket, streams.out());
        }
    }

    private static void printFaults(DescribeBucket.Result bucket, Output out) {
        bucket.faults.forEach(fault -> out.line("fault: " + SafeText.of(fault)));
    }

    private static void print(DescribeBucket.Result bucket, Output out) {
        out.line("bucket " + SafeText.of(bucket.url) + ", " + Amount.bytes(bucket.bytes) + " of records");
        out.line(BucketText.times(bucket, Instant.now()));
        out.line(BucketText.verification(bucket, Instant.now()));
        printFaults(bucket, out);
        bucket.warnings.forEach(warning -> out.line("warning: " + SafeText.of(warning)));
        if (!bucket.topics.isEmpty()) {
            TextTable table = new TextTable("TOPIC", ">SIZE");
            bucket.topics.forEach(topic -> table.row(topic.name, Amount.bytes(topic.bytes)));
            out.line("");
            table.printTo(out);
        }
    }
}
