package io.minikafka.broker.metadata;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What a mirror has to remember of its own work.
 *
 * @param copied fingerprints of what it has copied. They tell those things from the ones that an operator has made here
 * @param left a sentence for each thing that stayed behind when the mirror ended
 * @param topics what it had copied by then
 */
public record MirrorHistory(Map<Kind, Set<Long>> copied, List<String> left, MirrorTopics topics) {
    public static final MirrorHistory EMPTY = new MirrorHistory(Map.of(), List.of(), MirrorTopics.NONE);

    /** With these limits, a mirror fits into one entry of the metadata log. */
    public static final int MAX_FINGERPRINTS = 40_000;

    static final int MAX_SENTENCES = 200;
    static final int MAX_SENTENCE_CHARS = 1_000;

    public enum Kind {
        ACLS,
        GROUP_CONFIGS,
        /** The configs that topics have for queues. */
        QUEUE_TOPICS
    }

    public Set<Long> copied(Kind kind) {
        return copied.getOrDefault(kind, Set.of());
    }

    MirrorHistory withCopied(Kind kind, Set<Long> fingerprints) {
        Map<Kind, Set<Long>> changed = new EnumMap<>(Kind.class);
        changed.putAll(copied);
        changed.put(kind, Set.copyOf(fingerprints));
        changed.values().removeIf(Set::isEmpty);
        return new MirrorHistory(Map.copyOf(changed), left, topics);
    }

    MirrorHistory withTopics(MirrorTopics next) {
        return new MirrorHistory(copied, left, next);
    }

    MirrorHistory withLeft(List<String> sentences) {
        return new MirrorHistory(
                copied, limited(Stream.concat(left.stream(), sentences.stream()).toList()), topics);
    }

    /** Cuts a list of what is left behind to the size that is stored. */
    static List<String> limited(List<String> sentences) {
        List<String> all = sentences.stream()
                .map(text -> text.substring(0, Math.min(text.length(), MAX_SENTENCE_CHARS)))
                .distinct()
                .toList();
        return all.size() <= MAX_SENTENCES
                ? all
                : Stream.concat(
                                all.stream().limit(MAX_SENTENCES),
                                Stream.of("more was left behind; the logs of the brokers name it"))
                        .toList();
    }
}
