package io.minikafka.broker.feature.mirror;

import io.minikafka.common.text.Phrases;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/** Keeps the messages of a mirror short, however many topics and groups it has. */
final class ShortLists {
    private static final int MAX_NAMES = 5;
    private static final int MAX_NAME_CHARS = 100;
    private static final int MAX_WARNINGS = 50;
    private static final int FIRST_OF_EACH_KIND = 10;
    private static final int MAX_PART_CHARS = 800;

    private ShortLists() {}

    /** A name from the source, which may be of any length and have any characters. */
    static String shown(String name) {
        return oneLine(name.length() > MAX_NAME_CHARS ? name.substring(0, MAX_NAME_CHARS) + "..." : name);
    }

    static String oneLine(String text) {
        return text.replaceAll("\\p{Cc}", "?");
    }

    static String some(Collection<String> names) {
        return Phrases.firstOf(names, MAX_NAMES);
    }

    static List<String> limited(List<String> warnings) {
        return limited(warnings, MAX_WARNINGS);
    }

    static List<String> limited(List<String> warnings, int most) {
        List<String> first = new ArrayList<>(warnings.subList(0, Math.min(most, warnings.size())));
        if (warnings.size() > most) {
            first.add("there are " + (warnings.size() - most) + " more warnings");
        }
        return first;
    }

    /** Returns each message once. The first messages of each kind come first, so that a shortened list still has every kind. */
    static List<String> merged(List<List<String>> kinds) {
        return Stream.concat(
                        kinds.stream().flatMap(kind -> kind.stream().distinct().limit(FIRST_OF_EACH_KIND)),
                        kinds.stream().flatMap(List::stream))
                .distinct()
                .toList();
    }

    /** Splits all names into comma-separated lists, each short enough for one message. */
    static List<String> inParts(List<String> names) {
        List<String> parts = new ArrayList<>();
        for (String name : names) {
            int last = parts.size() - 1;
            if (last < 0 || parts.get(last).length() + name.length() > MAX_PART_CHARS) {
                parts.add(name);
            } else {
                parts.set(last, parts.get(last) + ", " + name);
            }
        }
        return parts;
    }
}
