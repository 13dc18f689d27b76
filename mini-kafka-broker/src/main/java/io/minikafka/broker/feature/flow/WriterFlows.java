package io.minikafka.broker.feature.flow;

import io.minikafka.broker.connection.ClientName;
import io.minikafka.broker.stats.Writers;
import io.minikafka.common.acl.UserNames;
import io.minikafka.common.api.DescribeFlow.Link;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ObjLongConsumer;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The rates of the clients that write through this broker. It frees the room of those that have stopped. */
final class WriterFlows {
    private static final long KEPT_MS = Duration.ofHours(1).toMillis();
    private static final long KEPT_IF_CROWDED_MS = Duration.ofMinutes(1).toMillis();

    /** The name of a client that has told its software and its id. */
    private static final Pattern SOFTWARE_AND_ID = Pattern.compile("[\\w.-]+ \\((.+)\\)");

    private final Writers writers;
    private final Map<Writers.Pair, Flow> flows = new HashMap<>();

    private static final class Flow {
        final Rate rate = new Rate();
        long lastWriteMs;
    }

    WriterFlows(Writers writers) {
        this.writers = writers;
    }

    /** @param stored gets the records that each client has added to this broker's partitions of a topic */
    void sample(Rate.Window window, Predicate<String> isTopic, ObjLongConsumer<String> stored) {
        long keptMs = writers.counts().size() > Writers.MAX_PAIRS / 2 ? KEPT_IF_CROWDED_MS : KEPT_MS;
        writers.counts().forEach((pair, count) -> {
            Flow flow = flows.computeIfAbsent(pair, added -> new Flow());
            long total = count.sum();
            if (total != flow.rate.total() || total == 0) {
                flow.lastWriteMs = window.lastMs();
            }
            long records = flow.rate.sample(window, total);
            if (!pair.isForwarded()) {
                stored.accept(pair.topic(), records);
            }
            if (window.lastMs() - flow.lastWriteMs > keptMs || !isTopic.test(pair.topic())) {
                writers.forget(pair);
                flows.remove(pair);
            }
        });
    }

    boolean isFull() {
        return writers.counts().size() >= Writers.MAX_PAIRS;
    }

    /** One link for each host. The broker that forwards a write reports its client. */
    List<Link> links(Rate.Window window, Predicate<String> isShown) {
        return flows.keySet().stream()
                .filter(pair -> isShown.test(pair.topic()) && !pair.client().equals(ClientName.BROKER))
                .map(pair -> new Link(
                        pair.topic(),
                        Link.CLIENT,
                        clientId(pair.client()),
                        user(pair.principal()),
                        List.of(pair.host()),
                        flows.get(pair).rate.perMinute(window),
                        -1,
                        ""))
                .toList();
    }

    private static String clientId(String name) {
        if (name.startsWith("Mozilla/")) { // the User-Agent of every browser, which has over 100 characters
            return "browser";
        }
        Matcher parts = SOFTWARE_AND_ID.matcher(name);
        return parts.matches() ? parts.group(1) : name;
    }

    private static String user(String principal) {
        String name = UserNames.read(principal);
        return name.equals("ANONYMOUS") ? "" : name;
    }
}
