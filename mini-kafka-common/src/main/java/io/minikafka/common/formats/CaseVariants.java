package io.minikafka.common.formats;

import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The characters that JavaScript takes for the same if it ignores case. Java's flags differ for ranges, properties and some letters. */
final class CaseVariants {
    private static final int LAST_CASED = 0x1ffff;
    private static final Map<Integer, String> BY_FOLD = byFold();
    private static final String ALL = String.join("", BY_FOLD.values());

    private CaseVariants() {}

    private static Map<Integer, String> byFold() {
        Map<Integer, String> variants = new HashMap<>();
        for (int one = 0; one <= LAST_CASED; one++) {
            if (fold(one) != one) {
                variants.put(
                        fold(one),
                        variants.getOrDefault(fold(one), Character.toString(fold(one))) + Character.toString(one));
            }
        }
        return variants;
    }

    /** The dotted and the dotless i of Turkish have no other case here. */
    private static int fold(int one) {
        return one == 0x130 || one == 0x131 ? one : Character.toLowerCase(Character.toUpperCase(one));
    }

    /** All variants of a character, or nothing if it has no case. */
    static String ofCharacter(int one) {
        return BY_FOLD.getOrDefault(fold(one), "");
    }

    /** The variants of the members of a Java character class that it does not have itself. */
    static String missingIn(String characterClass) {
        BitSet members = new BitSet();
        BitSet variants = new BitSet();
        for (Matcher member = Pattern.compile(characterClass).matcher(ALL); member.find(); ) {
            members.set(ALL.codePointAt(member.start()));
            ofCharacter(ALL.codePointAt(member.start())).codePoints().forEach(variants::set);
        }
        variants.andNot(members);
        return new String(variants.stream().toArray(), 0, variants.cardinality());
    }
}
