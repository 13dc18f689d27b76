package io.minikafka.broker.overload;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Admission: an asynchronous semaphore whose waiters are in two levels of {@link FairQueue}. Clients get equal shares of the time for
 * which permits are held, and so do the kinds of work of one client. One client holds at most half of the permits.
 *
 * <p>Threads: any; the monitor of {@code clients} guards everything.
 */
public final class FairSemaphore {
    private final int permits;
    private final Map<ClientKey, Client> clients = new HashMap<>(); // those that hold a permit, or wait for one
    private final FairQueue<ClientKey, Client> queue =
            new FairQueue<>(1); // once for each further permit that the client may get
    private int held;

    private static final class Client {
        private final ClientKey key;
        private final FairQueue<String, Consumer<Permit>> waiters = new FairQueue<>(1); // by kind
        private int queued;
        private int held;

        Client(ClientKey key) {
            this.key = key;
        }
    }

    /** Belongs to one piece of work until {@link #release}. */
    public final class Permit {
        private final FairQueue.Entry<Client> ofClient;
        private final FairQueue.Entry<Consumer<Permit>> ofKind;
        private boolean isReleased;

        private Permit(FairQueue.Entry<Client> ofClient, FairQueue.Entry<Consumer<Permit>> ofKind) {
            this.ofClient = ofClient;
            this.ofKind = ofKind;
        }

        /** Gives the permit back, and charges its client and kind with the time. Only the first call counts. */
        public void release(long heldNanos) {
            synchronized (clients) {
                if (isReleased) {
                    return;
                }
                isReleased = true;
                Client client = ofClient.item();
                queue.charge(ofClient, heldNanos);
                client.waiters.charge(ofKind, heldNanos);
                held--;
                client.held--;
                update(client);
            }
            grantFree();
        }
    }

    /** @param permits 2 or more */
    public FairSemaphore(int permits) {
        this.permits = permits;
    }

    /** Calls {@code granted} with a permit: now, or on the thread that releases one. */
    public void acquire(ClientKey key, String kind, Consumer<Permit> granted) {
        synchronized (clients) {
            Client client = clients.computeIfAbsent(key, Client::new);
            client.waiters.add(granted, kind, 0);
            update(client);
        }
        grantFree();
    }

    private void update(Client client) {
        if (client.queued < client.waiters.size() && client.queued + client.held < permits / 2) {
            client.queued++;
            queue.add(client, client.key, 0);
        } else if (client.held + client.waiters.size() == 0) {
            clients.remove(client.key);
        }
    }

    private void grantFree() {
        for (Permit next = takeNext(); next != null; next = takeNext()) {
            next.ofKind.item().accept(next);
        }
    }

    /** Null if no permit is free, or no client may have it. */
    private Permit takeNext() {
        synchronized (clients) {
            if (held == permits || queue.size() == 0) {
                return null;
            }
            FairQueue.Entry<Client> next = queue.next();
            Client client = next.item();
            held++;
            client.held++;
            client.queued--;
            return new Permit(next, client.waiters.next());
        }
    }
}
