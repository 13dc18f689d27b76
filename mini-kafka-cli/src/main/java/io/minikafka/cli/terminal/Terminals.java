package io.minikafka.cli.terminal;

import static io.minikafka.common.text.StandardStreams.isTerminal;

/** Which of the standard streams are terminals. Java cannot tell, but the launcher or Linux can. */
public record Terminals(boolean in, boolean out, boolean err) {
    /** All three are pipes or files. */
    public static final Terminals NONE = new Terminals(false, false, false);

    /**
     * Detects the terminals of this process.
     *
     * @param told the numbers of the streams that are terminals, for example "012"; null if the launcher has not told
     */
    public static Terminals detect(String told) {
        return told == null
                ? new Terminals(isTerminal(0), isTerminal(1), isTerminal(2))
                : new Terminals(told.contains("0"), told.contains("1"), told.contains("2"));
    }
}
