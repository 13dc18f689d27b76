package io.minikafka.cli.setup;

import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.acl.ResourceType;
import io.minikafka.common.api.CheckAccessChange;
import io.minikafka.common.text.Phrases;

/** What a change needs a permission for. */
record Resource(ResourceType type, String name) {
    static final Resource CLUSTER = new Resource(ResourceType.CLUSTER, ResourceType.CLUSTER_NAME);

    static Resource topic(String name) {
        return new Resource(ResourceType.TOPIC, name);
    }

    static Resource group(String id) {
        return new Resource(ResourceType.GROUP, id);
    }

    CheckAccessChange.Need need(AclOperation operation) {
        return new CheckAccessChange.Need(operation, type, name);
    }

    @Override
    public String toString() {
        return type == ResourceType.CLUSTER ? "the cluster" : Phrases.word(type) + " " + name;
    }
}
