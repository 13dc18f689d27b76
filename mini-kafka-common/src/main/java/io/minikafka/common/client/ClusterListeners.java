package io.minikafka.common.client;

import io.minikafka.common.ClusterResourceListener;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The plugins of a client that want to know its cluster.
 *
 * <p>Threads: the client's constructor adds them, and the event loop calls them.
 */
final class ClusterListeners {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterListeners.class);

    private final List<ClusterResourceListener> listeners = new CopyOnWriteArrayList<>();
    private String toldId = "";

    void addFrom(Collection<?> plugins) {
        for (Object plugin : plugins) {
            if (plugin instanceof ClusterResourceListener) {
                listeners.add((ClusterResourceListener) plugin);
            }
        }
    }

    void update(String clusterId) {
        if (listeners.isEmpty() || clusterId.equals(toldId)) {
            return;
        }
        toldId = clusterId;
        for (ClusterResourceListener listener : listeners) {
            try {
                listener.onUpdate(clusterId);
            } catch (RuntimeException e) {
                LOG.warn("{} failed for cluster {}", listener.getClass().getName(), clusterId, e);
            }
        }
    }
}
