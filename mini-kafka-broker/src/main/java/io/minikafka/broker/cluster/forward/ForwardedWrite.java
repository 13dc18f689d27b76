package io.minikafka.broker.cluster.forward;

import io.minikafka.broker.request.Client;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.rpc.JsonObject;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * One {@code produce} of JSON records, which follows a leadership that moves. JSON records have no sequence numbers, so it repeats
 * only the elements that a broker has reported as {@code unwritten}.
 *
 * <p>Threads: any, one after the other. The client's event loop decides about each further attempt.
 */
final class ForwardedWrite {
    private static final int PAUSE_MS = 100;
    private static final int MAX_PAUSES_MS = 5000;

    private final List<JsonObject> elements;
    private final Function<List<JsonObject>, CompletableFuture<JsonObject>> toLeaders;
    private final Client client;
    private final JsonObject[] answers;

    /** @param toLeaders sends elements to their present leaders, and returns a result with one answer for each */
    ForwardedWrite(
            List<JsonObject> elements,
            Function<List<JsonObject>, CompletableFuture<JsonObject>> toLeaders,
            Client client) {
        this.elements = elements;
        this.toLeaders = toLeaders;
        this.client = client;
        this.answers = new JsonObject[elements.size()];
    }

    CompletableFuture<JsonObject> send(int timeoutMs) {
        List<Integer> all = IntStream.range(0, elements.size()).boxed().toList();
        return attempt(all, Math.min(timeoutMs, MAX_PAUSES_MS) / PAUSE_MS);
    }

    private CompletableFuture<JsonObject> attempt(List<Integer> places, int retries) {
        return toLeaders.apply(places.stream().map(elements::get).toList()).thenCompose(result -> {
            List<JsonObject> received = result.list("partitions", answer -> answer);
            for (int i = 0; i < places.size(); i++) {
                answers[places.get(i)] = received.get(i);
            }
            List<Integer> again = repeatable(List.of(answers));
            return again.isEmpty() || retries == 0 ? result() : afterPause(again, retries - 1);
        });
    }

    private CompletableFuture<JsonObject> afterPause(List<Integer> places, int retries) {
        CompletableFuture<Boolean> goesOn = new CompletableFuture<>();
        client.later(
                () -> goesOn.complete(client.isOpen() && !client.inFlight().isDraining()),
                TimeUnit.MILLISECONDS.toNanos(PAUSE_MS));
        return goesOn.thenCompose(yes -> yes ? attempt(places, retries) : result());
    }

    /** The places of the unwritten elements, except those that would end up behind a later element of their partition. */
    static List<Integer> repeatable(List<JsonObject> answers) {
        List<Integer> places = new ArrayList<>();
        Set<TopicPartition> overtaken = new HashSet<>();
        for (int place = answers.size() - 1; place >= 0; place--) {
            JsonObject answer = answers.get(place);
            TopicPartition partition = new TopicPartition(answer.string("topic"), answer.int32("partition"));
            if (!answer.bool("unwritten", false)) {
                overtaken.add(partition);
            } else if (!overtaken.contains(partition)) {
                places.add(place);
            }
        }
        Collections.reverse(places);
        return places;
    }

    private CompletableFuture<JsonObject> result() {
        return CompletableFuture.completedFuture(JsonObject.EMPTY.with("partitions", List.of(answers)));
    }
}
