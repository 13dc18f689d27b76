package io.minikafka.broker.feature.bucket.topic;

import io.minikafka.broker.feature.FeatureContext;
import io.minikafka.broker.feature.bucket.core.Failures;
import io.minikafka.broker.security.SecurityImage;
import io.minikafka.broker.security.TopicReaders;
import java.util.List;
import java.util.stream.Collectors;

/** Finds the users to whom a restore would expose records. ACLs go by the name of a topic, and may have changed since it was saved. */
final class NewReaders {
    private static final int SHOWN = 10;

    private NewReaders() {}

    /** Refuses if a user, other than an administrator, may read {@code name} now, but could not read the saved topic. */
    static void requireNone(FeatureContext broker, SavedTopic saved, String name) {
        if (!broker.config().security().hasAcls()) {
            return;
        }
        SecurityImage then = saved.image().security();
        SecurityImage now = broker.metadata().image().security();
        TopicReaders before = new TopicReaders(then, saved.topic().name());
        List<String> added = new TopicReaders(now, name)
                .beyond(before, broker.config().security().allowsWithoutAcls())
                .filter(principal -> !broker.authorizer().isAdmin(principal))
                .toList();
        if (!added.isEmpty()) {
            throw Failures.lasting(added.stream().limit(SHOWN).collect(Collectors.joining(", "))
                    + (added.size() > SHOWN ? " and more" : "") + " may read topic " + name + ", but could not read "
                    + saved.topic().name() + " at the restore point; change the ACLs, choose another name with --as,"
                    + " or add --accept-new-readers");
        }
    }
}
