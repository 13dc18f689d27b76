package io.minikafka.broker.mirror;

import java.time.InstantSource;

/** What all mirrors of a broker share. */
public record MirrorParts(
        OwnCluster cluster,
        Copier copier,
        TopicCopy topics,
        GroupConfigCopy groupConfigs,
        SchemaCopy schemas,
        AclCopy acls,
        InstantSource clock) {}
