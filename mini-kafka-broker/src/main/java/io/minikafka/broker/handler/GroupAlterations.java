package io.minikafka.broker.handler;

import io.minikafka.broker.metadata.MetadataImage;
import io.minikafka.broker.request.Client;
import io.minikafka.broker.request.EachElement;
import io.minikafka.broker.topic.GroupChanges;
import io.minikafka.broker.topic.GroupChanges.Permitted;
import io.minikafka.common.api.AlterConfigs;
import io.minikafka.common.api.NamedOutcome;
import io.minikafka.common.rpc.Futures;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Gatherers;

/** The groups of one {@code alterConfigs}. All are checked first, so that a single broker writes its file once. Threads: any. */
record GroupAlterations(GroupChanges.Request changes, Client client) {
    /** @param command is done, and has failed if the change is refused */
    private record Checked(String group, CompletableFuture<Permitted> command) {
        boolean isRefused() {
            return command.isCompletedExceptionally();
        }
    }

    CompletableFuture<List<NamedOutcome>> alter(List<AlterConfigs.Topic> groups) {
        return EachElement.all(client, EachElement.AT_ONCE, groups, this::check)
                .thenCompose(all -> EachElement.all(client, 1, parts(all), this::apply))
                .thenApply(parts -> parts.stream().flatMap(List::stream).toList());
    }

    private CompletableFuture<Checked> check(AlterConfigs.Topic group) {
        CompletableFuture<Permitted> command =
                Futures.attempt(() -> changes.prepare(group.name, group.set, Set.copyOf(group.unset)));
        return command.handle((done, failure) -> new Checked(group.name, command));
    }

    private List<List<Checked>> parts(List<Checked> all) {
        return all.stream()
                .gather(Gatherers.windowFixed(changes.mostTogether()))
                .toList();
    }

    private CompletableFuture<List<NamedOutcome>> apply(List<Checked> part) {
        List<Permitted> commands = part.stream()
                .filter(one -> !one.isRefused())
                .map(one -> one.command.join())
                .toList();
        Iterator<CompletableFuture<MetadataImage>> applied =
                changes.apply(commands).iterator();
        return EachElement.all(
                part,
                one -> TopicHandlers.errorOf(() -> one.isRefused() ? one.command : applied.next())
                        .thenApply(error -> new NamedOutcome(one.group, error)));
    }
}
