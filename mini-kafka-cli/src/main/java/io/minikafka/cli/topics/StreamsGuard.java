package io.minikafka.cli.topics;

import io.minikafka.admin.StreamsSubtopology;
import io.minikafka.cli.connection.Session;
import io.minikafka.cli.failure.CliException;
import io.minikafka.cli.failure.ExitCode;
import io.minikafka.common.api.ListGroups;
import io.minikafka.common.api.Metadata;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Keeps {@code topics grow} from a topic whose number of partitions a streams group depends on. */
public final class StreamsGuard {
    private final Session session;
    private final String topic;

    public StreamsGuard(Session session, String topic) {
        this.session = session;
        this.topic = topic;
    }

    /**
     * Throws a {@link CliException} if a streams group depends on the topic, or if there may be one and a coordinator does not answer.
     * Growing a topic needs no permission on groups, so hidden groups are no reason to refuse.
     *
     * @return why some groups were not checked
     */
    public Optional<String> check() {
        Optional<ListGroups.Result> listed;
        try {
            if (!session.call(new Metadata.Request(Optional.of(List.of()), false)).mayHaveStreamsGroups) {
                return Optional.empty();
            }
            listed = session.getIfAllowed(listAll());
        } catch (CliException e) {
            throw cannotTell("a streams group", e);
        }
        if (listed.isEmpty()) {
            return Optional.of("this user may not list groups");
        }
        List<String> dependent = new ArrayList<>();
        List<String> hidden = new ArrayList<>();
        for (ListGroups.Group group : listed.get().groups) {
            if (group.type.equals("streams")) {
                Optional<Boolean> depends = dependsIfVisible(group.groupId);
                if (depends.isEmpty()) {
                    hidden.add(group.groupId);
                } else if (depends.get()) {
                    dependent.add(group.groupId);
                }
            }
        }
        if (!dependent.isEmpty()) {
            throw new CliException(
                    ExitCode.FAILED,
                    "topic " + topic + " is used by streams " + (dependent.size() == 1 ? "group " : "groups ")
                            + String.join(", ", dependent)
                            + ". More partitions can stop the application, or move keys away from their state and make its results wrong; nothing was changed",
                    "--force adds them anyway; first read \"Growing a topic of a streams group\" in docs/reference/limits.md");
        }
        return hidden.isEmpty()
                ? Optional.empty()
                : Optional.of("this user may not describe " + String.join(", ", hidden));
    }

    /** The first listing waits for coordinators that are loading, but it omits the groups that have none. */
    private CompletableFuture<ListGroups.Result> listAll() {
        return session.admin().listGroups().thenCompose(loaded -> session.calling(new ListGroups.Request(true)));
    }

    private Optional<Boolean> dependsIfVisible(String groupId) {
        try {
            return session.getIfAllowed(session.admin()
                    .describeGroup(groupId)
                    .thenApply(group -> group.streams().stream()
                            .flatMap(streams -> streams.subtopologies().stream())
                            .anyMatch(this::depends))
                    .exceptionallyCompose(failure -> BrokerException.of(failure).code() == ErrorCode.GROUP_ID_NOT_FOUND
                            ? CompletableFuture.completedFuture(false)
                            : CompletableFuture.failedFuture(failure)));
        } catch (CliException e) {
            throw cannotTell("streams group " + groupId, e);
        }
    }

    private CliException cannotTell(String group, CliException cause) {
        return new CliException(
                cause.exitCode(),
                "cannot tell whether " + group + " uses topic " + topic + ": " + cause.getMessage(),
                (cause.next().isEmpty() ? "try again" : cause.next()) + "; --force skips this check",
                cause);
    }

    /** The partitions of a source topic decide those of the internal topics that its subtopology writes. */
    private boolean depends(StreamsSubtopology part) {
        boolean writesInternalTopics = !part.changelogTopics().isEmpty()
                || !part.repartitionSinkTopics().isEmpty();
        return (writesInternalTopics && part.sourceTopics().contains(topic))
                || part.repartitionSourceTopics().contains(topic)
                || part.changelogTopics().contains(topic);
    }
}
