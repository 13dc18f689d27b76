package io.minikafka.broker.feature.bucket.restore;

import io.minikafka.broker.feature.bucket.core.Patience;
import io.minikafka.broker.feature.bucket.core.PointChoice;
import io.minikafka.broker.metadata.TopicImage;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.config.ConfigException;
import io.minikafka.common.config.TimeText;
import io.minikafka.common.text.Phrases;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The options of {@code restore}.
 *
 * @param topics patterns of the topics to copy; empty for all
 * @param partition the only partition to restore
 * @param maxWait for how long a failing request to the store is repeated
 * @param brokerOptions all options that are not those of the command
 */
record RestoreOptions(
        Set<Flag> flags,
        PointChoice choice,
        List<Pattern> topics,
        Optional<TopicPartition> partition,
        Duration maxWait,
        List<String> brokerOptions) {

    private static final String AT = "--at";
    private static final String TOPICS = "--topics";
    private static final String PARTITION = "--partition";
    private static final String MAX_WAIT = "--max-wait";

    /** The options without a value. */
    enum Flag {
        TAKE_OVER,
        COPY,
        IF_EMPTY,
        ACCEPT_INCOMPLETE,
        ACCEPT_LOSS,
        DRY_RUN,
        YES;

        @Override
        public String toString() {
            return "--" + Phrases.word(this);
        }
    }

    /** Throws a {@link ConfigException} that names a wrong option. */
    static RestoreOptions parse(List<String> args) {
        Set<Flag> flags = new HashSet<>();
        Map<String, List<String>> values = new HashMap<>();
        List<String> rest = new ArrayList<>();
        for (Iterator<String> words = args.iterator(); words.hasNext(); ) {
            String word = words.next();
            String[] nameAndValue = word.split("=", 2);
            Optional<Flag> flag = Stream.of(Flag.values())
                    .filter(one -> one.toString().equals(word.equals("-y") ? "--yes" : word))
                    .findAny();
            if (flag.isPresent()) {
                flags.add(flag.get());
            } else if (!List.of(AT, TOPICS, PARTITION, MAX_WAIT).contains(nameAndValue[0])) {
                rest.add(word);
            } else if (nameAndValue.length == 1 && !words.hasNext()) {
                throw new ConfigException(word + " needs a value");
            } else {
                values.computeIfAbsent(nameAndValue[0], name -> new ArrayList<>())
                        .add(nameAndValue.length == 2 ? nameAndValue[1] : words.next());
            }
        }
        RestoreOptions options = new RestoreOptions(
                flags,
                new PointChoice(
                        single(values, AT).map(RestoreOptions::time).orElse(Long.MAX_VALUE),
                        flags.contains(Flag.ACCEPT_INCOMPLETE) || values.containsKey(PARTITION)),
                values.getOrDefault(TOPICS, List.of()).stream()
                        .flatMap(list -> Stream.of(list.split(",", -1)))
                        .map(RestoreOptions::pattern)
                        .toList(),
                single(values, PARTITION).map(RestoreOptions::partition),
                single(values, MAX_WAIT).map(RestoreOptions::seconds).orElse(Patience.DEFAULT_LIMIT),
                rest);
        options.check(values.containsKey(AT));
        return options;
    }

    boolean has(Flag flag) {
        return flags.contains(flag);
    }

    boolean wants(TopicImage topic) {
        return topics.isEmpty() || topic.isInternal() || matches(topic.name());
    }

    boolean matches(String topic) {
        return topics.stream().anyMatch(pattern -> pattern.matcher(topic).matches());
    }

    private void check(boolean hasTime) {
        long modes = Stream.of(has(Flag.TAKE_OVER), has(Flag.COPY), partition.isPresent())
                .filter(isGiven -> isGiven)
                .count();
        require(modes == 1, "give exactly one of --take-over, --copy and --partition");
        require(
                topics.isEmpty() || has(Flag.COPY),
                "--topics needs --copy, because a take-over would delete the other topics from the bucket");
        require(
                !has(Flag.ACCEPT_LOSS) || partition.isPresent(),
                "--accept-loss needs --partition; --accept-incomplete restores a backup that has lost objects");
        require(
                partition.isEmpty() || (!hasTime && !has(Flag.IF_EMPTY)),
                "--partition restores the newest records, and takes neither --at nor --if-empty");
    }

    private static void require(boolean isMet, String message) {
        if (!isMet) {
            throw new ConfigException(message);
        }
    }

    private static Optional<String> single(Map<String, List<String>> values, String name) {
        List<String> given = values.getOrDefault(name, List.of());
        require(given.size() <= 1, name + " is given " + given.size() + " times; allowed: once");
        return given.stream().findFirst();
    }

    /** A time without an offset is refused, because a server often has another zone than its operator. */
    private static long time(String text) {
        return TimeText.instantOrAge(
                        text, Optional.empty(), InstantSource.system().instant())
                .orElseThrow(() -> new ConfigException(
                        AT + " is \"" + text + "\"; allowed: a time with its zone, such as 2026-03-01T11:58:00Z or"
                                + " 2026-03-01T12:58:00+01:00, or an age such as 30m"))
                .toEpochMilli();
    }

    private static Duration seconds(String text) {
        require(text.matches("\\d{1,6}"), MAX_WAIT + " is \"" + text + "\"; allowed: seconds, from 0 to 999999");
        return Duration.ofSeconds(Long.parseLong(text));
    }

    private static Pattern pattern(String glob) {
        String stripped = glob.strip();
        require(
                stripped.matches("[\\w.*?-]{1,249}")
                        && stripped.chars().filter(c -> c == '*').count() <= 4,
                TOPICS + " is \"" + glob
                        + "\"; allowed: names of topics, with ? for one character and up to four * for any");
        return Pattern.compile(stripped.replace(".", "\\.").replace("?", ".").replace("*", ".*"));
    }

    private static TopicPartition partition(String text) {
        Matcher parts = Pattern.compile("([\\w.-]{1,249})-(0|[1-9]\\d{0,8})").matcher(text);
        require(parts.matches(), PARTITION + " is \"" + text + "\"; allowed: TOPIC-NUMBER, such as orders-0");
        return new TopicPartition(parts.group(1), Integer.parseInt(parts.group(2)));
    }
}
