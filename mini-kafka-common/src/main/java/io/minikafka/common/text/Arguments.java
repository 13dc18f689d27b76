package io.minikafka.common.text;

import java.util.Optional;

/** Java decodes its arguments with the encoding of the locale, and silently replaces the bytes that this encoding lacks. */
public final class Arguments {
    private Arguments() {}

    /** Says why the program must not use these arguments. With UTF-8, a replacement character may have been typed. */
    public static Optional<String> refusal(String[] args) {
        String encoding = System.getProperty("sun.jnu.encoding", "UTF-8");
        for (int i = 0; i < args.length && !encoding.equals("UTF-8"); i++) {
            if (args[i].indexOf('\uFFFD') >= 0) {
                return Optional.of("argument " + (i + 1) + " has characters that Java cannot read, because the locale ("
                        + locale() + ") has the encoding " + encoding
                        + "; set LC_ALL to an installed UTF-8 locale, such as C.UTF-8");
            }
        }
        return Optional.empty();
    }

    private static String locale() {
        for (String variable : new String[] {"LC_ALL", "LC_CTYPE", "LANG"}) {
            String value = System.getenv(variable);
            if (value != null && !value.isEmpty()) {
                return variable + "=" + value;
            }
        }
        return "LANG is not set";
    }
}
