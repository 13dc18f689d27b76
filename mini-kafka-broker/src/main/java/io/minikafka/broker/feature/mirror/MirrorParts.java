package io.minikafka.broker.feature.mirror;

import java.time.InstantSource;

/** What all mirrors of a broker share. */
record MirrorParts(
        TargetCluster cluster,
        Copier copier,
        TopicCopy topics,
        GroupConfigCopy groupConfigs,
        SchemaCopy schemas,
        AclCopy acls,
        InstantSource clock) {}
