package io.minikafka.broker.security;

import io.minikafka.common.acl.Acl;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.acl.AclPermission;
import io.minikafka.common.acl.ResourceType;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Whom the ACLs of one moment allow to read one topic. Immutable. */
public final class TopicReaders {
    private final String topic;
    private final List<Acl> acls;
    private final AclIndex index;

    public TopicReaders(SecurityImage image, String topic) {
        this.topic = topic;
        this.acls = image.acls().stream()
                .filter(acl -> acl.type == ResourceType.TOPIC)
                .toList();
        this.index = new AclIndex(acls);
    }

    /**
     * The sorted principals who may read this topic from some host, but not the other. {@code User:*} stands for all that no ACL
     * names. Any user may belong to any group.
     */
    public Stream<String> beyond(TopicReaders other, boolean allowsWithoutAcls) {
        Set<String> principals = new TreeSet<>(Set.of(Acl.EVERYBODY));
        Set<String> hosts = new TreeSet<>(Set.of(Acl.ANY));
        Stream.concat(acls.stream(), other.acls.stream()).forEach(acl -> {
            principals.add(acl.principal);
            hosts.add(acl.host);
        });
        return principals.stream()
                .filter(principal -> hosts.stream()
                        .anyMatch(host -> (allows(principal, host, allowsWithoutAcls)
                                        && !other.allows(principal, host, allowsWithoutAcls))
                                || (other.denies(principal, host) && allowsWithAnother(principal, host))));
    }

    private boolean denies(String principal, String host) {
        Acl deciding = index.deciding(principal, host, AclOperation.READ, topic);
        return deciding != null && deciding.permission == AclPermission.DENY && deciding.principal.equals(principal);
    }

    /** Whether a user may read as a member of some group, or some member of a group may. */
    private boolean allowsWithAnother(String principal, String host) {
        return !denies(principal, host)
                && index.principals(topic)
                        .filter(another -> another.startsWith(Acl.GROUP) || principal.startsWith(Acl.GROUP))
                        .anyMatch(another -> index.allows(another, host, AclOperation.READ, topic));
    }

    private boolean allows(String principal, String host, boolean allowsWithoutAcls) {
        return index.hasAcls(topic) ? index.allows(principal, host, AclOperation.READ, topic) : allowsWithoutAcls;
    }
}
