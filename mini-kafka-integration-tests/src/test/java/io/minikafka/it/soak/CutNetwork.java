package io.minikafka.it.soak;

import java.util.List;
import java.util.stream.IntStream;

/**
 * A network in which each broker has a namespace of its own, so that packets between any two of them can be dropped, also one
 * way only. The clients are number 0, and share the namespace of the bridge and of this process. Only a program that
 * {@link Namespaces} has started can have the network, which ends with that program.
 */
public final class CutNetwork {
    public static final int CLIENTS = 0;

    /** What becomes of the packets from one host to another. */
    public enum Verdict {
        DROPPED("drop"),
        /** As a firewall does it: connections end, and new ones are refused, although the broker is there. */
        REJECTED("tcp flags & rst != rst reject with tcp reset"),
        /** As another firewall does it: new connections are refused, and open ones are silent. */
        PROHIBITED("meta l4proto tcp reject with icmp type admin-prohibited"),
        /** An MTU black hole. */
        LARGE_DROPPED("meta length > 1400 drop"),
        FIVE_PERCENT_DROPPED("numgen random mod 100 < 5 drop");

        private final String rule;

        Verdict(String rule) {
            this.rule = rule;
        }
    }

    private final int brokers;

    public CutNetwork(int brokers) {
        if (!Namespaces.isInside()) {
            throw new IllegalStateException("this process is in the machine's own namespace");
        }
        this.brokers = brokers;
        ip("link add name switch type bridge");
        ip("addr add " + host(CLIENTS) + "/24 dev switch");
        ip("link set switch up");
        for (int id = 1; id <= brokers; id++) {
            ip("netns add " + name(id));
            ip("link add name " + name(id) + " type veth peer name eth0 netns " + name(id));
            ip("link set " + name(id) + " master switch up");
            ip("-n " + name(id) + " addr add " + host(id) + "/24 dev eth0");
            ip("-n " + name(id) + " link set eth0 up");
            ip("-n " + name(id) + " link set lo up");
        }
        heal();
    }

    private static void ip(String arguments) {
        SystemCommand.run("ip " + arguments, "");
    }

    /** Of the broker's namespace, and of the bridge's end of its link. */
    private static String name(int id) {
        return "host" + id;
    }

    /** In the range for tests of networks, 198.18.0.0/15. */
    public String host(int id) {
        return "198.18.0." + (id == CLIENTS ? 254 : id);
    }

    /** The program that runs another one where the broker is. */
    public List<String> wrapper(int id) {
        return List.of("ip", "netns", "exec", name(id));
    }

    private String run(int id, String command, String input) {
        return SystemCommand.run(String.join(" ", wrapper(id)) + " " + command, input);
    }

    private void filter(int from, int to, String rule) {
        run(to, "nft -f -", "add rule inet cut in ip saddr " + host(from) + " " + rule + "\n");
    }

    /** Applies to what {@code from} sends to broker {@code to}. */
    public void stop(int from, int to, Verdict verdict) {
        filter(from, to, verdict.rule);
    }

    /** Applies to both directions between everybody of the one side and everybody of the other side. */
    public void separate(List<Integer> one, List<Integer> other, Verdict verdict) {
        for (int left : one) {
            for (int right : other) {
                if (right != CLIENTS) {
                    stop(left, right, verdict);
                }
                if (left != CLIENTS) {
                    stop(right, left, verdict);
                }
            }
        }
    }

    /** Drops what {@code from} sends to this port of broker {@code to}, whose own connections go on working. */
    public void closePort(int from, int to, int port) {
        filter(from, to, "tcp dport " + port + " drop");
    }

    /** Drops the packets of the connections that two brokers have now, as a firewall does that has forgotten them. */
    public void forgetConnections(int one, int other) {
        List<String> connections = run(one, "ss -Htn state established dst " + host(other), "")
                .lines()
                .toList();
        if (connections.isEmpty()) {
            throw new IllegalStateException("brokers " + one + " and " + other + " have no connection");
        }
        for (String connection : connections) {
            String[] columns = connection.strip().split("\\s+", -1); // two queues, and two addresses
            String own = columns[2].substring(columns[2].lastIndexOf(':') + 1);
            String remote = columns[3].substring(columns[3].lastIndexOf(':') + 1);
            filter(one, other, "tcp sport " + own + " tcp dport " + remote + " drop");
            filter(other, one, "tcp sport " + remote + " tcp dport " + own + " drop");
        }
    }

    /** Limits the rate of all that the broker receives. */
    public void limit(int id, int megabitsPerSecond) {
        SystemCommand.run(
                "tc qdisc replace dev " + name(id) + " root tbf rate " + megabitsPerSecond
                        + "mbit burst 64kb latency 200ms",
                "");
    }

    /** Ends all faults. */
    public void heal() {
        String rules = """
                add table inet cut
                flush table inet cut
                add chain inet cut in { type filter hook input priority 0; }
                """;
        IntStream.rangeClosed(1, brokers).forEach(id -> {
            run(id, "nft -f -", rules);
            SystemCommand.run("tc qdisc replace dev " + name(id) + " root pfifo", "");
        });
    }
}
