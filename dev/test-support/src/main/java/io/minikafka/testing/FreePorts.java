package io.minikafka.testing;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Ports for servers that must be told their ports before they start. They lie below those that the system gives to outgoing
 * connections, which could take the port of a server while it restarts.
 *
 * <p>Another test must not take such a port either. So a process hands out each port once, from blocks that it has reserved. It reserves a
 * block by binding the block's first port for UDP until the process ends.
 */
public final class FreePorts {
    private static final int FIRST = 12_000;
    private static final int BLOCKS = 80; // the test kit and other test servers choose ports from 20,000 on
    private static final int BLOCK_SIZE = 100;
    private static final List<DatagramSocket> RESERVATIONS = new ArrayList<>();

    private static int next;
    private static int end;

    private FreePorts() {}

    public static synchronized List<Integer> choose(int count) {
        List<Integer> ports = new ArrayList<>();
        while (ports.size() < count) {
            if (next == end) {
                next = reserveBlock();
                end = next + BLOCK_SIZE;
            }
            int port = next++;
            if (isFree(port)) {
                ports.add(port);
            }
        }
        return ports;
    }

    /** Returns the first port of the block. */
    private static int reserveBlock() {
        int start = ThreadLocalRandom.current().nextInt(BLOCKS);
        IOException refusal = null;
        for (int block = start; block < start + BLOCKS; block++) {
            int first = FIRST + (block % BLOCKS) * BLOCK_SIZE;
            try {
                RESERVATIONS.add(new DatagramSocket(first, InetAddress.getLoopbackAddress()));
                return first;
            } catch (IOException e) {
                refusal = e;
            }
        }
        throw new IllegalStateException("no block of ports is left; this process has " + RESERVATIONS.size(), refusal);
    }

    private static boolean isFree(int port) {
        try (ServerSocket socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            return socket.isBound();
        } catch (IOException e) {
            return false;
        }
    }
}
