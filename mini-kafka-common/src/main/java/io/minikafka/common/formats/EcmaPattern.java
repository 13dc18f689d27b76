package io.minikafka.common.formats;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Translates a pattern of JSON Schema, which is one of ECMA-262 with the flag {@code u}, for Java's matcher. Syntax that only Java has
 * keeps its meaning, because stored schemas use it. The validator's own ECMA-262 engines do not fit: neither can count its steps, its
 * adapter for Joni refuses backreferences and escaped surrogates, and GraalJS has 50 MB.
 */
public final class EcmaPattern {
    private static final int MAX_ADDED_CHARS = 100_000; // also a record can have a pattern, for the format "regex"
    private static final String ESCAPE =
            "\\\\(?:[pPuxN]\\{[\\w= -]*}|u[dD][89abAB]..\\\\u[dD]...|u....|x..|0[0-7]{0,3}|c?.)";
    private static final String MEMBER = "(" + ESCAPE + "|[^\\]])";
    private static final Pattern RANGE = Pattern.compile(MEMBER + "(?:-" + MEMBER + ")?", Pattern.DOTALL);
    private static final Pattern TOKEN = Pattern.compile(
            "\\[(?<not>\\^?)(?<members>(?:\\\\.|[^\\]])*+)]?|\\(\\?<(?<name>[^=!<>][^<>]*)>"
                    + "|\\(\\?(?<on>[a-zA-Z]*)(?:-(?<off>[a-zA-Z]*))?[:)]|\\(\\?(?:<?[=!])?"
                    + "|(?<repeat>[*+?]|\\{\\d+(?:,\\d*)?})|(?<anchor>[$^]|\\\\[bB])"
                    + "|\\\\(?:(?<number>[1-9]\\d{0,5})|k<(?<target>[^<>]+)>|Q.*?(?:\\\\E|\\z))|" + ESCAPE + "|.",
            Pattern.DOTALL);
    private static final Pattern JAVA_FLAGS =
            Pattern.compile("(?<!\\\\)(?:\\(\\?(?:[a-zA-Z-]++\\)|[ims-]*+[duxcU][a-zA-Z-]*+:)|\\\\[pP]\\w)");
    private static final String NO_LINE_END =
            "[^\n-\n\r-\r\u2028-\u2029]"; // ranges take less heap than single characters
    private static final String WORD_OF_ANY_CASE = "\\w\u017f\u212a";
    /** The properties that Java spells differently. */
    private static final String PROPERTIES =
            " Letter=L Cased_Letter=LC Uppercase_Letter=Lu Lowercase_Letter=Ll Titlecase_Letter=Lt"
                    + " Modifier_Letter=Lm Other_Letter=Lo Mark=M Combining_Mark=M Nonspacing_Mark=Mn Spacing_Mark=Mc Enclosing_Mark=Me Number=N"
                    + " Decimal_Number=Nd digit=Nd Letter_Number=Nl Other_Number=No Punctuation=P punct=P Connector_Punctuation=Pc"
                    + " Dash_Punctuation=Pd Open_Punctuation=Ps Close_Punctuation=Pe Initial_Punctuation=Pi Final_Punctuation=Pf"
                    + " Other_Punctuation=Po Symbol=S Math_Symbol=Sm Currency_Symbol=Sc Modifier_Symbol=Sk Other_Symbol=So Separator=Z"
                    + " Space_Separator=Zs Line_Separator=Zl Paragraph_Separator=Zp Other=C Control=Cc cntrl=Cc Format=Cf Surrogate=Cs"
                    + " Private_Use=Co Unassigned=Cn Any=all ASCII_Hex_Digit=XDigit Alphabetic=IsAlphabetic Alpha=IsAlphabetic"
                    + " Uppercase=IsUppercase Upper=IsUppercase Lowercase=IsLowercase Lower=IsLowercase White_Space=IsWhite_Space"
                    + " Assigned=IsAssigned Ideographic=IsIdeographic"
                    + " Non_Spacing_Mark=Mn Spacing_Combining_Mark=Mc Decimal_Digit_Number=Nd ";

    private final Map<String, List<Integer>> numbers = new HashMap<>(); // of the groups with each name
    private final Deque<Group> open = new ArrayDeque<>(List.of(new Group("", false, 0, ""))); // the whole is last
    private final BitSet closed = new BitSet();
    private final BitSet optional = new BitSet(); // the groups that a match of the groups around them can leave out
    private final BitSet differing = new BitSet(); // those that may hold another text in Java
    private final BitSet referred = new BitSet();
    private final String regex;
    private final boolean hasJavaFlags; // then all of its flags are Java's
    private final EcmaPattern firstPass; // has seen all groups, unless it is this one
    private int groups;
    private boolean hasReferences;
    private String flags = "";
    private String difference; // null if none is known

    private static final class Group {
        final String opening;
        final boolean captures;
        final int last; // the number of the last capturing group up to this one
        final String outerFlags;
        boolean isBehind; // whether it is a lookbehind or inside one
        boolean hasChoices;
        boolean hasEmptyChoice; // before the current one
        boolean mayBeEmpty = true; // the current choice, so far
        boolean hasCondition; // a part that is empty only in some places

        Group(String opening, boolean captures, int last, String outerFlags) {
            this.opening = opening;
            this.captures = captures;
            this.last = last;
            this.outerFlags = outerFlags;
        }
    }

    private EcmaPattern(String regex, EcmaPattern firstPass) {
        this.regex = regex;
        this.hasJavaFlags = JAVA_FLAGS.matcher(regex).find();
        this.firstPass = firstPass == null ? this : firstPass;
    }

    /** Returns the pattern for Java, which is invalid if this one is. */
    public static String toJava(String regex) {
        EcmaPattern first = new EcmaPattern(regex, null);
        String plain = first.translate();
        String translated = first.hasReferences ? new EcmaPattern(regex, first).translate() : plain;
        // Java's nested classes can hide a parenthesis.
        return isValid(translated) || !isValid(regex) ? translated : regex;
    }

    /**
     * Describes a part that may match other texts than in JavaScript. Java keeps the captures of earlier rounds, empty rounds and
     * lookarounds, reads a lookbehind forwards, ends a repetition at an empty round, and compares letters in its own way.
     */
    public static Optional<String> difference(String regex) {
        EcmaPattern first = new EcmaPattern(regex, null);
        try {
            first.translate();
        } catch (PatternSyntaxException e) {
            return Optional.empty();
        }
        return first.referred.intersects(first.differing)
                ? Optional.of("a backreference to a group that a repetition can leave empty, or into a lookaround")
                : Optional.ofNullable(first.difference);
    }

    private static boolean isValid(String regex) {
        try {
            return Pattern.compile(regex) != null;
        } catch (PatternSyntaxException e) {
            return false;
        }
    }

    private String translate() {
        StringBuilder java = new StringBuilder();
        for (Matcher token = TOKEN.matcher(regex); token.find(); ) {
            if (java.append(translate(token)).length() > regex.length() + MAX_ADDED_CHARS) {
                throw new PatternSyntaxException(
                        "it has thousands of dots, spaces, word boundaries or letters of any case", regex, -1);
            }
        }
        return java.toString();
    }

    private String translate(Matcher token) {
        String text = token.group();
        boolean isReference = token.group("number") != null || token.group("target") != null;
        if (token.group("repeat") == null && "()|".indexOf(text.charAt(0)) < 0) {
            boolean isCondition = isReference || token.group("anchor") != null;
            seePart(isCondition, isCondition, token.end());
        }
        if (token.group("members") != null) {
            return token.end("members") == token.end()
                    ? "["
                    : characterClass(token.group("not"), token.group("members"));
        }
        if (isReference) {
            return reference(token);
        }
        if (text.startsWith("(")) {
            return openGroup(token);
        }
        switch (text) {
            case ")":
                return open.size() == 1 ? text : closeGroup(open.pop(), token.end());
            case "|":
                open.peek().hasChoices = true;
                open.peek().hasEmptyChoice |= open.peek().mayBeEmpty;
                open.peek().mayBeEmpty = true;
                return text;
            case ".":
                return flags.contains("s") ? "\\p{all}" : flags.contains("d") ? text : NO_LINE_END;
            case "^":
                return flags.contains("m") && !hasJavaFlags ? "(?<!" + NO_LINE_END + ")" : text;
            case "$":
                return !flags.contains("m") ? "\\z" : hasJavaFlags ? text : "(?!" + NO_LINE_END + ")";
            case "{":
                return "\\{";
            case "\\b":
                return "(?:(?<=\\w)(?!\\w)|(?<!\\w)(?=\\w))".replace("\\w", word());
            case "\\B":
                return "(?:(?<=\\w)(?=\\w)|(?<!\\w)(?!\\w))".replace("\\w", word());
            default:
                return ignoresCase() ? inAnyCase(text) : character(text);
        }
    }

    private void seePart(boolean mayBeEmpty, boolean hasCondition, int end) {
        open.peek().mayBeEmpty &= mayBeEmpty || follows(end, "?", "*", "{0");
        open.peek().hasCondition |= hasCondition;
    }

    private boolean follows(int end, String... starts) {
        return Stream.of(starts).anyMatch(start -> regex.startsWith(start, end));
    }

    /** Several groups in different choices can have one name. */
    private String reference(Matcher token) {
        hasReferences = true;
        if (ignoresCase() || open.peek().isBehind) {
            difference = "a backreference in a lookbehind or under the flag i";
        }
        String name = token.group("target");
        List<Integer> targets = name == null
                ? List.of(Integer.parseInt(token.group("number")))
                : firstPass.numbers.getOrDefault(name, List.of());
        StringBuilder java = new StringBuilder(ignoresCase() ? "(?iu:" : "(?:");
        for (int group : targets) {
            referred.set(closed.get(group) ? group : 0);
            // Java fails at a reference to an unmatched group, so each group sets an empty marker.
            java.append(closed.get(group) ? "(?:\\k<g" + group + ">|(?!\\k<m" + group + ">))" : "(?:)");
        }
        return targets.isEmpty() || targets.get(0) > firstPass.groups ? token.group() : java + ")";
    }

    private String openGroup(Matcher token) {
        String text = token.group();
        boolean captures = text.equals("(") || token.group("name") != null;
        groups += captures ? 1 : 0;
        if (token.group("name") != null) {
            numbers.computeIfAbsent(token.group("name"), name -> new ArrayList<>())
                    .add(groups);
        }
        if (!text.endsWith(")")) {
            Group group = new Group(text, captures, groups, flags);
            group.isBehind = open.peek().isBehind || (!captures && text.startsWith("(?<"));
            open.push(group);
        }
        if (token.group("on") != null) {
            String on = flags + token.group("on");
            String off = Objects.requireNonNullElse(token.group("off"), "");
            flags = Stream.of("i", "m", "s", "d")
                    .filter(flag -> on.contains(flag) && !off.contains(flag))
                    .collect(Collectors.joining());
            return hasJavaFlags || !text.matches("\\(\\?[ims-]*:") ? text : "(?:";
        }
        // Java looks behind by code points only if the pattern has a supplementary one.
        String other = text.startsWith("(?<") ? text + "\uD800\uDC00{0}" : text;
        return !captures ? other : firstPass == this ? "(" : "(?:(?<g" + groups + ">";
    }

    private String closeGroup(Group group, int end) {
        flags = group.outerFlags;
        optional.set(group.last + 1, group.hasChoices ? groups + 1 : group.last + 1);
        boolean looksAround = group.opening.endsWith("=") || group.opening.endsWith("!");
        int first = group.captures ? group.last : group.last + 1;
        boolean mayBeEmpty = looksAround || group.hasEmptyChoice || group.mayBeEmpty;
        seePart(mayBeEmpty, looksAround || group.hasCondition, end);
        if (mayBeEmpty && group.hasCondition && follows(end, "{") && !follows(end, "{0", "{1}", "{1,")) {
            difference = "a counted group that can be empty and has an anchor, a lookaround or a backreference";
        }
        if (looksAround || (mayBeEmpty && follows(end, "*", "+", "{"))) {
            differing.set(first, groups + 1);
        } else if (follows(end, "*", "+", "{")) {
            BitSet inner = optional.get(0, groups + 1);
            inner.clear(0, group.last + 1);
            differing.or(inner);
        }
        if (follows(end, "?", "*", "{0")) {
            optional.set(first, groups + 1);
        }
        closed.set(group.captures ? group.last : 0);
        // Only if a repeated group has a choice, Java restores the captures inside it when it gives a round back.
        String choice = firstPass.referred.get(group.last) ? "|(?!))" : ")";
        return !group.captures || firstPass == this ? ")" : ")(?<m" + group.last + ">)" + choice;
    }

    private boolean ignoresCase() {
        return flags.contains("i") && !hasJavaFlags;
    }

    private String word() {
        return ignoresCase() ? "[" + WORD_OF_ANY_CASE + "]" : "\\w";
    }

    private String inAnyCase(String text) {
        if (text.length() > 1 && text.charAt(0) == '\\' && "pPuxwW0".indexOf(text.charAt(1)) >= 0) {
            return characterClass("", text);
        }
        String variants = CaseVariants.ofCharacter(text.codePointAt(0));
        return variants.isEmpty() ? character(text) : "[" + variants + "]";
    }

    private String characterClass(String not, String members) {
        if (members.isEmpty()) {
            return not.isEmpty() ? "\\P{all}" : "\\p{all}";
        }
        StringBuilder java = new StringBuilder();
        for (Matcher range = RANGE.matcher(members); range.find(); ) {
            java.append(member(range.group(1)));
            if (range.group(2) != null) {
                boolean isRange = !isSet(range.group(1)) && !isSet(range.group(2));
                java.append(isRange ? "-" : "\\-").append(member(range.group(2)));
            }
        }
        return "[" + not + java + (ignoresCase() ? CaseVariants.missingIn("[" + java + "]") : "") + "]";
    }

    private static boolean isSet(String member) {
        return member.length() > 1 && member.charAt(0) == '\\' && "dDsSwWpPhHV".indexOf(member.charAt(1)) >= 0;
    }

    private String member(String text) {
        if (text.equals("\\W") && ignoresCase()) {
            return "[^" + WORD_OF_ANY_CASE + "]";
        }
        return "[&-^".contains(text) && text.length() == 1
                ? "\\" + text
                : text.equals("\\b") ? "\\x08" : character(text);
    }

    private static String character(String text) {
        if (text.length() < 2 || text.charAt(0) != '\\') {
            return text;
        }
        switch (text.charAt(1)) {
            case 's':
                return "[\t-\r\\p{Z}\uFEFF]";
            case 'S':
                return "[^\t-\r\\p{Z}\uFEFF]";
            case 'v':
                return "\\x0B";
            case '0':
                return text.length() == 2 ? "\\x00" : text;
            case 'c':
                return text.length() == 3 && text.charAt(2) >= 'a' && text.charAt(2) <= 'z'
                        ? "\\c" + (char) (text.charAt(2) - 32)
                        : text;
            case 'u':
                return text.replace("u{", "x{");
            case 'p':
            case 'P':
                String name = text.replaceAll("^\\\\.\\{?(gc=|General_Category=)?|}$", "");
                int at = PROPERTIES.indexOf(" " + name + "=") + name.length() + 2;
                return at == name.length() + 1
                        ? text
                        : text.substring(0, 3) + PROPERTIES.substring(at, PROPERTIES.indexOf(' ', at)) + "}";
            default:
                return text;
        }
    }
}
