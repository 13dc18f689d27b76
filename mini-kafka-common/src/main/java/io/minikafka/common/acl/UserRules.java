package io.minikafka.common.acl;

import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.util.List;
import java.util.regex.Pattern;

/** The names and passwords that stored users may have. Not for applications. */
public final class UserRules {
    private static final int MIN_PASSWORD_CHARS = 12;
    private static final int MAX_PASSWORD_CHARS = 1000;

    /** Basic logins over HTTP end a name at a colon, {@code super.users} at a semicolon. */
    private static final Pattern NAME = Pattern.compile("[^\\s\\p{Cntrl}:;]{1,200}");

    /** They stand for everybody, for clients without a login, and for the broker itself. */
    private static final List<String> RESERVED = List.of("*", "ANONYMOUS", "broker");

    private UserRules() {}

    /**
     * Returns the name if it is allowed.
     *
     * @throws BrokerException {@link ErrorCode#UNACCEPTABLE_CREDENTIAL}
     */
    public static String checkName(String name) {
        if (!NAME.matcher(name).matches() || RESERVED.contains(name)) {
            throw BrokerException.ofElement(
                    ErrorCode.UNACCEPTABLE_CREDENTIAL,
                    "the name of the user is \"" + name + "\"; allowed: 1 to 200 characters without blanks, colons and"
                            + " semicolons, but not " + String.join(" or ", RESERVED));
        }
        return name;
    }

    /**
     * Checks the length of a password.
     *
     * @throws BrokerException {@link ErrorCode#UNACCEPTABLE_CREDENTIAL}
     */
    public static void checkPassword(String password) {
        int chars = password.length();
        if (chars < MIN_PASSWORD_CHARS || chars > MAX_PASSWORD_CHARS) {
            throw BrokerException.ofElement(
                    ErrorCode.UNACCEPTABLE_CREDENTIAL,
                    "the password has " + chars + " characters; allowed: " + MIN_PASSWORD_CHARS + " to "
                            + MAX_PASSWORD_CHARS);
        }
    }
}
