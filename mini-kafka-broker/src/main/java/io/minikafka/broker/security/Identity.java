package io.minikafka.broker.security;

import io.minikafka.common.acl.Acl;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * A user with the groups that an identity provider has named.
 *
 * @param principal such as {@code User:ann}
 * @param groups sorted principals, such as {@code Group:payments}
 */
public record Identity(String principal, List<String> groups) {
    /** A user without groups. */
    public Identity(String principal) {
        this(principal, List.of());
    }

    /** Takes names, not principals. So no name of a user can pass for a group, or the other way round. */
    public static Identity of(String user, Collection<String> groups) {
        return new Identity(
                Acl.principal(user),
                groups.stream().distinct().sorted().map(Acl::group).toList());
    }

    /** The names of the user and of the groups, separated by commas. It contains no space. */
    public String toText() {
        List<String> names = new ArrayList<>(List.of(escaped(principal.substring(Acl.USER.length()))));
        groups.forEach(group -> names.add(escaped(group.substring(Acl.GROUP.length()))));
        return String.join(",", names);
    }

    /** Escapes no more than it must, because the text has to fit into an HTTP header. */
    private static String escaped(String name) {
        return name.replace("%", "%25").replace("+", "%2B").replace(",", "%2C").replace(' ', '+');
    }

    /** Reads {@link #toText}. Empty if an escape in it is malformed. */
    public static Optional<Identity> parse(String text) {
        try {
            List<String> names = Arrays.stream(text.split(",", -1))
                    .map(name -> URLDecoder.decode(name, StandardCharsets.UTF_8))
                    .toList();
            return Optional.of(of(names.get(0), names.subList(1, names.size())));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }
}
