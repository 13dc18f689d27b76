package io.minikafka.common.acl;

import java.util.Objects;

/** One permission, or one prohibition: who, from where, may or may not do what, with which resources. */
public final class Acl {
    /** With which the principals of users begin. */
    public static final String USER = "User:";

    /** With which the principals of groups of users begin. An identity provider says who belongs to them. */
    public static final String GROUP = "Group:";

    /** In {@link #principal}: everybody. */
    public static final String EVERYBODY = USER + "*";

    /** In {@link #host}: from everywhere. In {@link #name}, if it is literal: all resources of the type. */
    public static final String ANY = "*";

    public final ResourceType type;
    public final PatternType pattern;
    public final String name;
    /** Such as {@code User:ann} or {@code Group:payments}. */
    public final String principal;
    /** An IP address, or {@link #ANY}. */
    public final String host;

    public final AclOperation operation;
    public final AclPermission permission;

    public Acl(
            ResourceType type,
            PatternType pattern,
            String name,
            String principal,
            String host,
            AclOperation operation,
            AclPermission permission) {
        this.type = type;
        this.pattern = pattern;
        this.name = name;
        this.principal = principal;
        this.host = host;
        this.operation = operation;
        this.permission = permission;
    }

    /**
     * An ACL for resources of one type.
     *
     * @param names a name; with {@code *} at its end it stands for all that begin so
     */
    public static Acl of(
            AclPermission permission,
            String principal,
            String host,
            AclOperation operation,
            ResourceType type,
            String names) {
        boolean isPrefix = names.length() > 1 && names.endsWith(ANY);
        return new Acl(
                type,
                isPrefix ? PatternType.PREFIXED : PatternType.LITERAL,
                isPrefix ? names.substring(0, names.length() - 1) : names,
                principal,
                host,
                operation,
                permission);
    }

    /** How ACLs name a user. */
    public static String principal(String user) {
        return USER + user;
    }

    /** Whether the principal is a group of users. */
    public boolean isForGroup() {
        return principal.startsWith(GROUP);
    }

    /** How ACLs name a group of users. */
    public static String group(String name) {
        return GROUP + name;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Acl
                && type == ((Acl) other).type
                && pattern == ((Acl) other).pattern
                && name.equals(((Acl) other).name)
                && principal.equals(((Acl) other).principal)
                && host.equals(((Acl) other).host)
                && operation == ((Acl) other).operation
                && permission == ((Acl) other).permission;
    }

    @Override
    public int hashCode() {
        return Objects.hash(type, pattern, name, principal, host, operation, permission);
    }

    @Override
    public String toString() {
        return permission + " " + principal + " from " + host + " " + operation + " " + type + " " + pattern + " "
                + name;
    }
}
