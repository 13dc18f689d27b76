package io.minikafka.common.acl;

import java.util.Optional;
import java.util.regex.Pattern;

/**
 * User names as people write them in commands and files: {@code ann}, or {@code User:ann} as in Apache Kafka. The console has the same
 * rules in {@code user-names.js}. Not for applications.
 */
public final class UserNames {
    private static final Pattern MISSPELT_TYPE =
            Pattern.compile("(?i)(user|group):[^:/]*|group:/.*"); // providers have names such as user:default/ann
    private static final Pattern LIST = Pattern.compile("[,;\\s](User|Group):");

    /** As {@code keytool} and {@code openssl} print a subject: with a space after a comma, or before an equals sign. */
    private static final Pattern SPACED_SUBJECT = Pattern.compile("^[A-Z]+( =|=.*[^\\\\], [A-Z]+=)");

    private UserNames() {}

    /** The name of the user whom the text or principal names. */
    public static String read(String text) {
        return text.startsWith(Acl.USER) ? text.substring(Acl.USER.length()) : text;
    }

    /** The text that {@link #read} turns into this name, and that nobody takes for another principal. */
    public static String write(String name) {
        return name.isEmpty() || name.startsWith(Acl.USER) || name.startsWith(Acl.GROUP) ? Acl.principal(name) : name;
    }

    /** The principal that the text names where a group of users is allowed, too. */
    public static String readPrincipal(String text) {
        return text.startsWith(Acl.GROUP) ? text : Acl.principal(read(text));
    }

    /** The text that {@link #readPrincipal} turns into this principal. */
    public static String writePrincipal(String principal) {
        return principal.startsWith(Acl.GROUP) ? principal : write(read(principal));
    }

    /** As {@link #mistake}, for a principal that begins with {@code Group:}. */
    public static Optional<String> groupMistake(String principal) {
        String name = principal.substring(Acl.GROUP.length());
        if (name.isEmpty()) {
            return Optional.of("the name is empty");
        }
        if (name.contains(Acl.ANY)) {
            return Optional.of("a * in the name of a group is no wildcard");
        }
        if (LIST.matcher(name).find()) {
            return Optional.of("a name is no list of groups");
        }
        return name.equals(name.strip()) ? Optional.empty() : Optional.of("the name begins or ends with a space");
    }

    /**
     * Says why a rule for this name does not apply to the users that it seems to name; empty for an ordinary name and for {@code *}.
     * Only a user who has exactly this name would match, such as the owner of a certificate for {@code CN=*.example.com}.
     */
    public static Optional<String> mistake(String name) {
        if (name.isEmpty()) {
            return Optional.of("the name is empty");
        }
        if (name.startsWith(Acl.USER)) {
            return Optional.of("User: is a part of the name itself");
        }
        if (name.startsWith(Acl.GROUP)) {
            return Optional.of("only ACLs and super.users can name a group, as Group:NAME");
        }
        if (MISSPELT_TYPE.matcher(name).matches()) {
            return Optional.of("only User: or Group: with this spelling may stand before a name");
        }
        if (LIST.matcher(name).find()) {
            return Optional.of("a name is no list of users");
        }
        if (name.contains(Acl.ANY) && !name.equals(Acl.ANY)) {
            return Optional.of("a * within a name is no wildcard");
        }
        if (!name.equals(name.strip())) {
            return Optional.of("the name begins or ends with a space");
        }
        return SPACED_SUBJECT.matcher(name).find()
                ? Optional.of("the broker writes a certificate's subject without spaces between its parts")
                : Optional.empty();
    }
}
