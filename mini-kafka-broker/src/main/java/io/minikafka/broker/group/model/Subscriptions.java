package io.minikafka.broker.group.model;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;

/** The distinct sets of topic names in one group. Members with equal sets share one of them. Immutable. */
public final class Subscriptions {
    public static final Subscriptions NONE = new Subscriptions(List.of(), 0);

    /** The rough size of the objects around a name in a set. */
    private static final int ENTRY_BYTES = 96;

    private static final int REFERENCE_BYTES = 4;

    private final List<Shared> sets;
    private final long bytes;

    /** Each user counts the text of the names, because its stored record and each description of the group repeat it. */
    private record Shared(SortedSet<String> names, long textBytes, int users) {
        static Shared unused(SortedSet<String> names) {
            return new Shared(
                    names,
                    names.stream()
                            .mapToLong(name -> (long) REFERENCE_BYTES + name.length())
                            .sum(),
                    0);
        }

        long bytes() {
            return users == 0 ? 0 : (long) ENTRY_BYTES * names.size() + textBytes * users;
        }
    }

    private Subscriptions(List<Shared> sets, long bytes) {
        this.sets = sets;
        this.bytes = bytes;
    }

    /** What they count for in the {@code GroupMemory}. */
    public long bytes() {
        return bytes;
    }

    /** One user changes its set. An empty set stands for none. Nobody may modify {@code after} from now on. */
    public Subscriptions replacing(SortedSet<String> before, SortedSet<String> after) {
        return before.equals(after) ? this : counting(before, -1).counting(after, 1);
    }

    /** A member joins, changes or leaves. */
    public Subscriptions replacing(Optional<Member> before, Optional<Member> after) {
        MemberSubscription old = before.map(Member::subscription).orElse(MemberSubscription.NONE);
        MemberSubscription now = after.map(Member::subscription).orElse(MemberSubscription.NONE);
        return replacing(old.names(), now.names())
                .replacing(old.regex().topics(), now.regex().topics());
    }

    /** The instance that a user of these names has to keep. */
    public SortedSet<String> shared(SortedSet<String> names) {
        int index = indexOf(names);
        return index < 0 ? names : sets.get(index).names();
    }

    /** An equal member that has the shared sets. */
    public Member shared(Member member) {
        MemberSubscription own = member.subscription();
        return new Member(
                member.identity(),
                own.with(
                        shared(own.names()),
                        new TopicRegex(own.regex().text(), shared(own.regex().topics()))),
                member.epoch(),
                member.previousEpoch(),
                member.owned(),
                member.details());
    }

    private Subscriptions counting(SortedSet<String> names, int users) {
        if (names.isEmpty()) {
            return this;
        }
        List<Shared> next = new ArrayList<>(sets);
        int index = indexOf(names);
        Shared old = index < 0 ? Shared.unused(names) : next.remove(index);
        Shared now = new Shared(old.names(), old.textBytes(), old.users() + users);
        if (now.users() > 0) {
            next.add(now);
        }
        return new Subscriptions(next, bytes - old.bytes() + now.bytes());
    }

    private int indexOf(SortedSet<String> names) {
        for (int index = sets.size() - 1; index >= 0; index--) {
            if (sets.get(index).names().equals(names)) {
                return index;
            }
        }
        return -1;
    }
}
