package io.minikafka.compatibility.suite;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.platform.engine.UniqueId;

/**
 * Names tests of Kafka: {@code Class}, {@code Class#method} or {@code Class#method[2]}.
 *
 * @param type the name of the class, without its package
 * @param method empty for all methods of the class
 * @param invocation the position of the cluster among those that the method asks for, from 1; 0 for all of them
 */
record TestId(String type, String method, int invocation) {
    private static final Pattern FORM = Pattern.compile("(\\w+)(?:#(\\w+)(?:\\[([1-9]\\d?)])?)?");

    static TestId parse(String text) {
        Matcher parts = FORM.matcher(text);
        if (!parts.matches()) {
            throw new IllegalArgumentException(
                    "\"" + text + "\" names no test; allowed: Class, Class#method, Class#method[2]");
        }
        return new TestId(
                parts.group(1),
                parts.group(2) == null ? "" : parts.group(2),
                parts.group(3) == null ? 0 : Integer.parseInt(parts.group(3)));
    }

    /** Returns 0 for a class or a whole method. */
    static int invocationOf(UniqueId id) {
        String last = id.getLastSegment().getValue();
        return last.startsWith("#") ? Integer.parseInt(last.substring(1)) : 0;
    }

    boolean includes(TestId other) {
        return type.equals(other.type)
                && (method.isEmpty() || method.equals(other.method))
                && (invocation == 0 || invocation == other.invocation);
    }

    TestId withInvocation(int number) {
        return new TestId(type, method, number);
    }

    @Override
    public String toString() {
        return type + (method.isEmpty() ? "" : "#" + method) + (invocation == 0 ? "" : "[" + invocation + "]");
    }
}
