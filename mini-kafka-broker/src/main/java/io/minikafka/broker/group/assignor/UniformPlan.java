package io.minikafka.broker.group.assignor;

import io.minikafka.broker.group.assignor.Assignor.Candidate;
import io.minikafka.broker.group.assignor.Assignor.Claim;
import io.minikafka.broker.group.assignor.Assignor.Input;
import io.minikafka.common.TopicPartition;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * The working state of one {@link UniformAssignor} run. Members and topics are indexes in sorted order, so that the
 * result is the same for the same input and a thousand partitions take no time.
 */
final class UniformPlan {
    private static final int NONE = -1;

    private final List<Candidate> members;
    private final List<String> topics = new ArrayList<>();
    /** Subscribers of each topic, ascending. */
    private final List<int[]> subscribers = new ArrayList<>();

    private final boolean[][] subscribed; // [member][topic]
    private final int[][] owner; // [topic][partition]
    private final int[][] claimant; // [topic][partition]
    private final int[][] strength; // [topic][partition]
    private final int[][] owned; // [member][topic], how many
    private final int[] load; // [member]

    /** By member, from its first move on: what it owns. A move would otherwise search all partitions. */
    private final Map<Integer, NavigableSet<Offer>> offers = new HashMap<>();

    /** By member: the partitions that it claims and has passed on. */
    private final Map<Integer, Set<Offer>> passedOn = new HashMap<>();

    /** A partition with the cost of a move. Within a topic, the cheapest comes first, and then the highest number. */
    private record Offer(int topic, int cost, int partition) implements Comparable<Offer> {
        @Override
        public int compareTo(Offer other) {
            if (topic != other.topic) {
                return Integer.compare(topic, other.topic);
            }
            return cost != other.cost ? Integer.compare(cost, other.cost) : Integer.compare(other.partition, partition);
        }
    }

    UniformPlan(Input input) {
        members = input.members().stream()
                .sorted(Comparator.comparing(Candidate::memberId))
                .toList();
        Map<String, Integer> indexOf = new HashMap<>();
        members.forEach(member -> indexOf.put(member.memberId(), indexOf.size()));
        input.partitionCounts().forEach((topic, partitions) -> {
            int[] of = members.stream()
                    .filter(member -> member.topics().contains(topic))
                    .mapToInt(member -> indexOf.get(member.memberId()))
                    .toArray();
            if (of.length > 0) {
                topics.add(topic);
                subscribers.add(of);
            }
        });
        load = new int[members.size()];
        owned = new int[members.size()][topics.size()];
        subscribed = new boolean[members.size()][topics.size()];
        owner = new int[topics.size()][];
        claimant = new int[topics.size()][];
        strength = new int[topics.size()][];
        for (int t = 0; t < topics.size(); t++) {
            int partitions = input.partitionCounts().get(topics.get(t));
            owner[t] = filled(partitions);
            claimant[t] = filled(partitions);
            strength[t] = filled(partitions);
            for (int m : subscribers.get(t)) {
                subscribed[m][t] = true;
            }
            for (int p = 0; p < partitions; p++) {
                Claim claim = input.claims().get(new TopicPartition(topics.get(t), p));
                if (claim != null) {
                    claimant[t][p] = indexOf.getOrDefault(claim.memberId(), NONE);
                    strength[t][p] = claim.strength().cost;
                }
            }
        }
    }

    private static int[] filled(int length) {
        int[] values = new int[length];
        Arrays.fill(values, NONE);
        return values;
    }

    void keepClaimed() {
        for (int t = 0; t < owner.length; t++) {
            for (int p = 0; p < owner[t].length; p++) {
                int m = claimant[t][p];
                if (m != NONE && subscribed[m][t]) {
                    assign(t, p, m);
                }
            }
        }
    }

    void assignFree() {
        for (int t = 0; t < owner.length; t++) {
            for (int p = 0; p < owner[t].length; p++) {
                if (owner[t][p] == NONE) {
                    assign(t, p, leastLoaded(subscribers.get(t)));
                }
            }
        }
    }

    private int leastLoaded(int[] candidates) {
        int least = candidates[0];
        for (int m : candidates) {
            least = load[m] < load[least] ? m : least;
        }
        return least;
    }

    private void assign(int t, int p, int m) {
        if (owner[t][p] != NONE) {
            load[owner[t][p]]--;
            owned[owner[t][p]][t]--;
        }
        owner[t][p] = m;
        load[m]++;
        owned[m][t]++;
    }

    /**
     * Moves one partition at a time from the member with most partitions to one with at least two fewer, along the shortest
     * chain of members. A member without such a chain needs no second look: moves of members with fewer partitions cannot
     * create one.
     */
    void balance() {
        int[] everyone = IntStream.range(0, members.size()).toArray();
        boolean[] done = new boolean[members.size()];
        for (int m = mostLoaded(done); m != NONE; m = mostLoaded(done)) {
            int least = load[leastLoaded(everyone)];
            if (load[m] < least + 2) {
                return;
            }
            List<Integer> chain = chainToLessLoaded(m, least);
            done[m] = chain.isEmpty();
            for (int i = 0; i + 1 < chain.size(); i++) {
                moveOne(chain.get(i), chain.get(i + 1));
            }
        }
    }

    private int mostLoaded(boolean[] done) {
        int most = NONE;
        for (int m = 0; m < load.length; m++) {
            if (!done[m] && (most == NONE || load[m] > load[most])) {
                most = m;
            }
        }
        return most;
    }

    /**
     * Searches breadth first. A step leads to the subscribers of a topic of which the member owns partitions. Of the nearest
     * members with fewer partitions, the one with the fewest is taken.
     */
    private List<Integer> chainToLessLoaded(int start, int least) {
        int neighbour = leastLoaded(subscribers.get(offersOf(start).first().topic));
        if (load[neighbour] == least) { // always, if the subscriptions are equal
            return List.of(start, neighbour);
        }
        int[] from = filled(members.size());
        boolean[] topicSeen = new boolean[topics.size()];
        Deque<Integer> level = new ArrayDeque<>(List.of(start));
        from[start] = start;
        while (!level.isEmpty()) {
            Deque<Integer> next = new ArrayDeque<>();
            int best = NONE;
            for (int u : level) {
                for (int t = 0; t < topicSeen.length; t++) {
                    if (topicSeen[t] || owned[u][t] == 0) {
                        continue;
                    }
                    topicSeen[t] = true;
                    best = reach(t, u, from, next, best);
                    if (best != NONE && load[best] == least && load[best] <= load[start] - 2) {
                        return chain(from, start, best);
                    }
                }
            }
            if (best != NONE && load[best] <= load[start] - 2) {
                return chain(from, start, best);
            }
            level = next;
        }
        return List.of();
    }

    private int reach(int t, int u, int[] from, Deque<Integer> next, int bestSoFar) {
        int best = bestSoFar;
        for (int v : subscribers.get(t)) {
            if (from[v] == NONE) {
                from[v] = u;
                next.add(v);
                best = best == NONE || load[v] < load[best] ? v : best;
            }
        }
        return best;
    }

    private static List<Integer> chain(int[] from, int start, int end) {
        List<Integer> chain = new ArrayList<>(List.of(end));
        for (int m = end; m != start; m = from[m]) {
            chain.add(0, from[m]);
        }
        return chain;
    }

    /** Moves the partition that costs least; if several do, one of the topic of which {@code from} has most. */
    private void moveOne(int from, int to) {
        NavigableSet<Offer> own = offersOf(from);
        Offer best = null;
        for (int t = 0; t < owner.length; t++) {
            if (owned[from][t] > 0 && subscribed[to][t]) {
                best = better(from, own.ceiling(new Offer(t, NONE, 0)), best);
            }
        }
        for (Offer back : passedOn.getOrDefault(to, Set.of())) {
            best = owner[back.topic][back.partition] == from ? better(from, back, best) : best;
        }
        int t = best.topic;
        int p = best.partition;
        own.remove(offer(t, p));
        if (claimant[t][p] == from) { // its return would cost less than nothing
            passedOn.computeIfAbsent(from, m -> new HashSet<>()).add(new Offer(t, -strength[t][p], p));
        }
        assign(t, p, to);
        if (offers.containsKey(to)) {
            offers.get(to).add(offer(t, p));
        }
    }

    /** @param best null for none */
    private Offer better(int from, Offer one, Offer best) {
        if (best == null || one.cost != best.cost) {
            return best == null || one.cost < best.cost ? one : best;
        }
        int more = owned[from][one.topic] - owned[from][best.topic];
        return more > 0 || (more == 0 && one.compareTo(best) < 0) ? one : best;
    }

    private NavigableSet<Offer> offersOf(int member) {
        return offers.computeIfAbsent(member, m -> {
            NavigableSet<Offer> own = new TreeSet<>();
            for (int t = 0; t < owner.length; t++) {
                for (int p = 0; owned[member][t] > 0 && p < owner[t].length; p++) {
                    if (owner[t][p] == member) {
                        own.add(offer(t, p));
                    }
                }
            }
            return own;
        });
    }

    private Offer offer(int t, int p) {
        return new Offer(t, claimant[t][p] == owner[t][p] ? strength[t][p] : 0, p);
    }

    Map<String, SortedSet<TopicPartition>> result() {
        Map<String, SortedSet<TopicPartition>> result = new HashMap<>();
        members.forEach(member -> result.put(member.memberId(), new TreeSet<>()));
        for (int t = 0; t < owner.length; t++) {
            for (int p = 0; p < owner[t].length; p++) {
                result.get(members.get(owner[t][p]).memberId()).add(new TopicPartition(topics.get(t), p));
            }
        }
        return result;
    }
}
