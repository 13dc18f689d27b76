package io.minikafka.broker.overload;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;

/**
 * Runs tasks of strangers that take milliseconds each, on one thread. Addresses take turns, so that whoever sends many tasks delays
 * only his own. With IPv6, the sites take turns, and at each turn of a site the next of its networks: one customer often has
 * thousands of networks.
 *
 * <p>Threads: any may add a task. The monitor of {@code sites} guards everything.
 */
public final class AddressTurns {
    /** A site may have so many times what one of its networks may. */
    static final int SITE_SHARE = 10;

    private final Executor worker;
    private final int maxWaiting;
    private final Map<ClientKey, Site> sites = new LinkedHashMap<>(); // the first one is the next

    private static final class Site {
        final Map<ClientKey, Deque<Runnable>> lines = new LinkedHashMap<>(); // by network; the first one is the next
        int waiting;
    }

    /**
     * @param worker must not run tasks at once
     * @param maxWaiting tasks of one address; further ones are refused
     */
    public AddressTurns(Executor worker, int maxWaiting) {
        this.worker = worker;
        this.maxWaiting = maxWaiting;
    }

    /**
     * Runs the task when it is the turn of its address.
     *
     * @throws RejectedExecutionException if too many tasks of this address wait, or if the worker has ended
     */
    public void execute(String host, Runnable task) {
        ClientKey network = ClientKey.of(host);
        synchronized (sites) {
            Site site = sites.getOrDefault(network.site(), new Site());
            Deque<Runnable> line = site.lines.getOrDefault(network, new ArrayDeque<>());
            if (line.size() >= maxWaiting || site.waiting >= SITE_SHARE * maxWaiting) {
                throw new RejectedExecutionException(line.size() + " tasks of " + network + " wait already");
            }
            worker.execute(this::runNext); // as often as there are tasks
            line.add(task);
            site.lines.put(network, line);
            site.waiting++;
            sites.put(network.site(), site);
        }
    }

    private void runNext() {
        Runnable task;
        synchronized (sites) {
            Map.Entry<ClientKey, Site> next = removeFirst(sites);
            Site site = next.getValue();
            Map.Entry<ClientKey, Deque<Runnable>> line = removeFirst(site.lines);
            task = line.getValue().remove();
            site.waiting--;
            if (!line.getValue().isEmpty()) {
                site.lines.put(line.getKey(), line.getValue()); // behind the others
            }
            if (site.waiting > 0) {
                sites.put(next.getKey(), site);
            }
        }
        task.run();
    }

    private static <T> Map.Entry<ClientKey, T> removeFirst(Map<ClientKey, T> all) {
        Iterator<Map.Entry<ClientKey, T>> entries = all.entrySet().iterator();
        Map.Entry<ClientKey, T> first = Map.Entry.copyOf(entries.next());
        entries.remove();
        return first;
    }
}
