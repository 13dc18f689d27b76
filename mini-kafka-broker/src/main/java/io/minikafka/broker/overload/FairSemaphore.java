package io.minikafka.broker.overload;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;

/**
 * A few places for work of which only a little may be under way at a time. One address gets at most half of them. Addresses take turns
 * for a free place, and so do the kinds of work of one address, see {@link FairQueue}.
 *
 * <p>Threads: any; the monitor of {@code addresses} guards everything.
 */
public final class FairSemaphore {
    private final int count;
    private final Map<ClientKey, Address> addresses = new HashMap<>(); // those that have a place, or wait for one
    private final FairQueue<ClientKey, Address> line =
            new FairQueue<>(1); // once for each further place that the address may get
    private int taken;

    private static final class Address {
        private final ClientKey name;
        private final FairQueue<String, Consumer<Place>> waiting = new FairQueue<>(1);
        private int inLine;
        private int taken;

        Address(ClientKey name) {
            this.name = name;
        }
    }

    /** A place that somebody has got. */
    public final class Place {
        private final FairQueue.Place<ClientKey, Address> ofAddress;
        private final FairQueue.Place<String, Consumer<Place>> ofKind;
        private boolean isLeft;

        private Place(FairQueue.Place<ClientKey, Address> ofAddress, FairQueue.Place<String, Consumer<Place>> ofKind) {
            this.ofAddress = ofAddress;
            this.ofKind = ofKind;
        }

        /** Frees the place after so much time. Only the first call counts. */
        public void leave(long usedNanos) {
            synchronized (addresses) {
                if (isLeft) {
                    return;
                }
                isLeft = true;
                Address address = ofAddress.client();
                line.used(ofAddress, usedNanos);
                address.waiting.used(ofKind, usedNanos);
                taken--;
                address.taken--;
                update(address);
            }
            beginNext();
        }
    }

    /** @param count 2 or more */
    public FairSemaphore(int count) {
        this.count = count;
    }

    /** Calls {@code begin} with a place: now, or on the thread that frees one. */
    public void take(ClientKey address, String kind, Consumer<Place> begin) {
        synchronized (addresses) {
            Address asking = addresses.computeIfAbsent(address, Address::new);
            asking.waiting.add(begin, kind, 0);
            update(asking);
        }
        beginNext();
    }

    private void update(Address address) {
        if (address.inLine < address.waiting.size() && address.inLine + address.taken < count / 2) {
            address.inLine++;
            line.add(address, address.name, 0);
        } else if (address.taken + address.waiting.size() == 0) {
            addresses.remove(address.name);
        }
    }

    private void beginNext() {
        for (Place next = takeNext(); next != null; next = takeNext()) {
            next.ofKind.client().accept(next);
        }
    }

    /** Null if no place is free, or nobody may have it. */
    private Place takeNext() {
        synchronized (addresses) {
            if (taken == count || line.size() == 0) {
                return null;
            }
            FairQueue.Place<ClientKey, Address> next = line.next();
            Address address = next.client();
            taken++;
            address.taken++;
            address.inLine--;
            return new Place(next, address.waiting.next());
        }
    }
}
