package io.minikafka.cli.setup;

import io.minikafka.cli.acls.AclOperations;
import io.minikafka.common.acl.Acl;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.acl.PatternType;
import io.minikafka.common.acl.ResourceType;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** One name, or all names with a prefix. The name {@code *} of an ACL is the empty prefix. */
record Resource(ResourceType type, String name, boolean isPrefix) {
    static final Resource CLUSTER = new Resource(ResourceType.CLUSTER, ResourceType.CLUSTER_NAME, false);
    static final Resource ALL_TOPICS = new Resource(ResourceType.TOPIC, "", true);

    static Resource topic(String name) {
        return new Resource(ResourceType.TOPIC, name, false);
    }

    static Resource group(String id) {
        return new Resource(ResourceType.GROUP, id, false);
    }

    static Resource of(Acl acl) {
        if (acl.type == ResourceType.CLUSTER) {
            return CLUSTER;
        }
        return acl.pattern == PatternType.LITERAL && acl.name.equals(Acl.ANY)
                ? new Resource(acl.type, "", true)
                : new Resource(acl.type, acl.name, acl.pattern == PatternType.PREFIXED);
    }

    boolean covers(Resource other) {
        return isPrefix ? type == other.type && other.name.startsWith(name) : equals(other);
    }

    /** All that {@link #covers} this one. */
    List<Resource> covering() {
        List<Resource> all = new ArrayList<>(isPrefix ? List.of() : List.of(this));
        for (int length = 0; length <= name.length(); length++) {
            all.add(new Resource(type, name.substring(0, length), true));
        }
        return all;
    }

    /** Those that some request needs for this type of resource. */
    Set<AclOperation> operations() {
        return AclOperations.of(type);
    }

    @Override
    public String toString() {
        return type == ResourceType.CLUSTER ? "the cluster" : Setup.word(type) + " " + name + (isPrefix ? Acl.ANY : "");
    }
}
