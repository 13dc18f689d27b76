package io.minikafka.broker.feature.queue.api;

import io.minikafka.broker.feature.queue.Queues;
import io.minikafka.broker.feature.queue.Worker;
import io.minikafka.broker.request.Client;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.netty.util.Attribute;
import io.netty.util.AttributeKey;
import java.util.HashMap;
import java.util.Map;

/** The workers of one connection, one for each share group. They leave when it ends. On its event loop. */
final class ConnectionWorkers {
    static final int MAX_GROUPS = 100;

    private static final AttributeKey<Map<String, Worker>> BY_GROUP =
            AttributeKey.valueOf(ConnectionWorkers.class, "workers");

    private ConnectionWorkers() {}

    /** @throws BrokerException as {@link Queues#worker}; SHARE_SESSION_LIMIT_REACHED */
    static Worker of(Client client, Queues queues, String group) {
        assert client.loop().inEventLoop();
        Attribute<Map<String, Worker>> attribute = client.channel().attr(BY_GROUP);
        if (attribute.get() == null) {
            attribute.set(new HashMap<>());
        }
        Map<String, Worker> workers = attribute.get();
        if (workers.size() == MAX_GROUPS && !workers.containsKey(group)) {
            throw new BrokerException(
                    ErrorCode.SHARE_SESSION_LIMIT_REACHED,
                    "the connection works for " + MAX_GROUPS + " share groups already; allowed: that many");
        }
        return workers.computeIfAbsent(group, first -> {
            Worker worker = queues.worker(client.access(), group);
            client.channel().closeFuture().addListener(closed -> worker.leave());
            return worker;
        });
    }
}
