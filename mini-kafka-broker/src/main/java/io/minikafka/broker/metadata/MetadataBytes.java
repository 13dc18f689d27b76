package io.minikafka.broker.metadata;

import io.minikafka.broker.security.SecurityImage;
import io.minikafka.broker.security.TokenImage;
import io.minikafka.broker.security.UserImage;
import io.minikafka.common.acl.Acl;
import java.util.Map;

/** Estimates the heap that the metadata takes, with what a broker derives from it, except for logs. {@code HeapChargesTest} measures it. */
public final class MetadataBytes {
    private static final int TOPIC = 1_000;
    private static final int CONFIG = 130;
    private static final int GROUP = 160;
    private static final int USER = 150;
    private static final int CREDENTIAL = 330;
    private static final int TOKEN = 240;
    private static final int QUOTA = 200;
    private static final int ACL = 450;

    /** A single broker shares one object between all partitions. */
    private static final int PARTITION_IN_CLUSTER = 150;

    private MetadataBytes() {}

    public static long of(MetadataImage image) {
        long bytes = of(image.security());
        int partitionBytes = image.brokers().isEmpty() ? 0 : PARTITION_IN_CLUSTER;
        for (TopicImage topic : image.topics().values()) {
            bytes += TOPIC
                    + topic.name().length()
                    + of(topic.configs())
                    + (long) partitionBytes * topic.partitionCount();
        }
        for (Map.Entry<String, Map<String, String>> group :
                image.groupConfigs().byGroup().entrySet()) {
            bytes += GROUP + group.getKey().length() + of(group.getValue());
        }
        return bytes;
    }

    private static long of(Map<String, String> configs) {
        long bytes = 0;
        for (Map.Entry<String, String> config : configs.entrySet()) {
            bytes += CONFIG + config.getKey().length() + config.getValue().length();
        }
        return bytes;
    }

    private static long of(SecurityImage security) {
        long bytes = (long) QUOTA * security.quotas().size();
        for (UserImage user : security.users().values()) {
            bytes += USER
                    + user.name().length()
                    + (long) CREDENTIAL * user.credentials().size();
        }
        for (TokenImage token : security.tokens().values()) {
            bytes += TOKEN + token.user().length();
        }
        for (Acl acl : security.acls()) {
            bytes += ACL + acl.name.length() + acl.principal.length();
        }
        return bytes;
    }
}
