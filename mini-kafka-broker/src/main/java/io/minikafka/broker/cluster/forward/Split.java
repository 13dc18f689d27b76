package io.minikafka.broker.cluster.forward;

import io.minikafka.broker.request.Client;
import io.minikafka.common.api.ApiMethod;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.rpc.Futures;
import io.minikafka.common.rpc.JsonObject;
import io.minikafka.common.rpc.RpcError;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.ToIntFunction;

/**
 * A request about several partitions, groups or transactional ids, each of which has a broker that serves it. One request goes to
 * each broker. A broker that fails does not concern the elements of the others.
 *
 * <p>Threads: any, one after the other.
 */
final class Split<E> {
    private final ApiMethod method;
    private final JsonObject params;
    private final Form<E> form;
    private final List<E> elements;
    private final Map<Integer, List<Integer>> places = new TreeMap<>(); // of elements, by broker

    /**
     * How such requests and their results look.
     *
     * @param asked the name of the list in the request
     * @param answered the name of the list in the result
     * @param identity the fields of a result's element that name the element of the request
     */
    record Form<E>(String asked, String answered, Function<E, JsonObject> identity) {}

    /** @param broker the id of the one that serves an element */
    Split(ApiMethod method, JsonObject params, Form<E> form, List<E> elements, ToIntFunction<E> broker) {
        this.method = method;
        this.params = params;
        this.form = form;
        this.elements = elements;
        for (int i = 0; i < elements.size(); i++) {
            places.computeIfAbsent(broker.applyAsInt(elements.get(i)), id -> new ArrayList<>())
                    .add(i);
        }
    }

    boolean isOnlyFor(int broker) {
        return places.keySet().stream().allMatch(id -> id == broker);
    }

    /** The elements of a result, with the places that they have in the whole result. */
    record Part(List<Integer> places, List<JsonObject> answers) {}

    /** Asks all brokers at the same time. The futures do not fail. */
    List<CompletableFuture<Part>> ask(Brokers brokers, Client client, int waitMs) {
        List<CompletableFuture<Part>> parts = new ArrayList<>();
        places.forEach((broker, own) -> {
            JsonObject part =
                    params.with(form.asked(), own.stream().map(elements::get).toList());
            parts.add(brokers.ask(client, broker, method, part, waitMs)
                    .thenApply(result -> result.list(form.answered(), element -> element))
                    .handle((answers, failure) -> new Part(
                            own,
                            failure == null && answers.size() == own.size()
                                    ? answers
                                    : own.stream()
                                            .map(place -> failed(elements.get(place), failure))
                                            .toList())));
        });
        return parts;
    }

    private JsonObject failed(E element, Throwable failure) {
        RpcError error = RpcError.of(BrokerException.of(failure));
        return form.identity().apply(element).with("error", Brokers.read(error));
    }

    /** The whole result, in the order of the request. */
    CompletableFuture<JsonObject> askAll(Brokers brokers, Client client, int waitMs) {
        return whole(ask(brokers, client, waitMs));
    }

    /** The same from parts that were asked for. */
    CompletableFuture<JsonObject> whole(List<CompletableFuture<Part>> parts) {
        return Futures.allOf(parts).thenApply(done -> {
            JsonObject[] all = new JsonObject[elements.size()];
            parts.forEach(part -> put(part.join(), all));
            return result(all);
        });
    }

    /** {@code result} with the elements of {@code part} instead of its own. */
    JsonObject replaced(JsonObject result, Part part) {
        JsonObject[] all = result.list(form.answered(), element -> element).toArray(JsonObject[]::new);
        put(part, all);
        return result(all);
    }

    private static void put(Part part, JsonObject[] all) {
        for (int i = 0; i < part.places().size(); i++) {
            all[part.places().get(i)] = part.answers().get(i);
        }
    }

    private JsonObject result(JsonObject[] all) {
        return JsonObject.EMPTY.with(form.answered(), Arrays.asList(all));
    }
}
