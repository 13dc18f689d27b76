package io.minikafka.common.acl;

/** Whether an ACL allows or forbids. The numbers are those of Apache Kafka's protocol. */
public enum AclPermission {
    DENY(2),
    ALLOW(3);

    public final byte code;

    AclPermission(int code) {
        this.code = (byte) code;
    }

    /** Whether an ACL with this permission for {@code named} decides about {@code asked}. Only allowing includes other operations. */
    public boolean affects(AclOperation named, AclOperation asked) {
        return this == ALLOW ? named.includes(asked) : (named == asked || named == AclOperation.ALL);
    }
}
