package io.minikafka.cli.connection;

import io.minikafka.admin.Admin;
import io.minikafka.admin.GroupListing;
import io.minikafka.admin.MiniKafkaAdmin;
import io.minikafka.admin.TopicDescription;
import io.minikafka.admin.TopicListing;
import io.minikafka.cli.failure.CliException;
import io.minikafka.cli.failure.ExitCode;
import io.minikafka.cli.failure.Failures;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.api.ApiVersions;
import io.minikafka.common.api.DescribeCluster;
import io.minikafka.common.api.ListOffsets;
import io.minikafka.common.api.Metadata;
import io.minikafka.common.api.Settlement;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.rpc.Json;
import io.minikafka.common.rpc.JsonObject;
import io.minikafka.common.rpc.RpcCall;
import io.minikafka.common.rpc.RpcError;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/** An admin client for commands, which wait for each answer. Failures are {@link CliException}s. */
public final class Session implements AutoCloseable {
    /** An answer that takes longer may be in vain. */
    private static final long PATIENCE_MS = 3000;

    private static final Duration RETRY_PAUSE = Duration.ofMillis(50);

    public final Duration timeout;
    private final MiniKafkaAdmin admin;
    private final AclOperation purpose;

    /** @throws CliException if nothing listens at the address */
    public Session(CommonOptions options) {
        this(options, AclOperation.DESCRIBE);
    }

    /** @param purpose what the command does with each topic or group that it describes; see {@link Failures#of(Throwable, AclOperation)} */
    public Session(CommonOptions options, AclOperation purpose) {
        this.purpose = purpose;
        this.timeout = Duration.ofMillis(options.timeoutMs());
        Reach.require(options);
        this.admin = new MiniKafkaAdmin(options.adminSettings());
    }

    public MiniKafkaAdmin admin() {
        return admin;
    }

    /** What the user is told about a failure. */
    public CliException failure(Throwable thrown) {
        CliException failure = Failures.of(thrown, purpose);
        return failure.getCause() instanceof BrokerException refusal && refusal.code() == ErrorCode.METHOD_NOT_FOUND
                ? new CliException(
                        ExitCode.FAILED,
                        "a broker is too old for this command: " + failure.getMessage(),
                        "upgrade all brokers, or use the command line of their release",
                        refusal)
                : failure;
    }

    /** Throws the error of an element of a result, if it has one. */
    public void requireNone(Optional<RpcError> error) {
        if (error.isPresent()) {
            throw failure(error.get().exception());
        }
    }

    /** Waits for an answer. The client limits the time. */
    public <T> T get(CompletableFuture<T> future) {
        try {
            return await(future);
        } catch (CompletionException e) {
            throw failure(e);
        }
    }

    /** The same for what not every user may see. Empty if this one may not. */
    public <T> Optional<T> getIfAllowed(CompletableFuture<T> future) {
        try {
            return Optional.of(await(future));
        } catch (CompletionException e) {
            if (isAbout(e, ErrorCode.CLUSTER_AUTHORIZATION_FAILED)
                    || isAbout(e, ErrorCode.TOPIC_AUTHORIZATION_FAILED)
                    || isAbout(e, ErrorCode.GROUP_AUTHORIZATION_FAILED)) {
                return Optional.empty();
            }
            throw failure(e);
        }
    }

    /** As {@link #call}, for an extra check. Empty if this user may not ask, or if the broker has no security. */
    public <R> Optional<R> getIfServed(RpcCall<R> request) {
        return Failures.unless(ErrorCode.SECURITY_DISABLED, () -> getIfAllowed(calling(request)))
                .orElse(Optional.empty());
    }

    /** The client asks again and again, but the user should hear soon if nobody can do what he wants. */
    private <T> T await(CompletableFuture<T> future) {
        while (!isDoneSoon(future)) {
            lostQuorum().ifPresent(lost -> {
                throw lost.failure();
            });
        }
        return future.join();
    }

    private static boolean isDoneSoon(CompletableFuture<?> future) {
        try {
            future.get(PATIENCE_MS, TimeUnit.MILLISECONDS);
            return true;
        } catch (TimeoutException e) {
            return false;
        } catch (ExecutionException e) {
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return true; // join does not listen to interrupts
        }
    }

    /** Whether the broker belongs to a cluster that cannot elect a controller, as far as it tells this user. */
    public Optional<LostQuorum> lostQuorum() {
        return askDirectly(admin, new DescribeCluster.Request())
                .thenApply(LostQuorum::of)
                .exceptionally(failure -> Optional.empty())
                .join();
    }

    /**
     * What to print in place of an empty list.
     *
     * @param what such as "topics"
     * @param next how to get the first one
     */
    public String none(String what, String next) {
        boolean seesAll = getIfAllowed(admin.describeLogDirs(List.of())).isPresent();
        return seesAll ? "no " + what + " yet; " + next : "no " + what + " that this user may see";
    }

    /** Sends a request of the JSON-RPC protocol and waits for its result. In a cluster, any broker answers for all. */
    public <R> R call(RpcCall<R> request) {
        return get(calling(request));
    }

    /** The offsets of all partitions in the request. It waits for new leaders. */
    public Map<TopicPartition, Long> offsets(ListOffsets.Request request) {
        return retrying(() -> call(request).partitions.stream()
                .collect(Collectors.toMap(found -> found.partition, found -> {
                    requireNone(found.error);
                    return found.offset;
                })));
    }

    /** Repeats calls while they fail with a retriable error, for example because a coordinator moves, until {@code --timeout}. */
    public <T> T retrying(Supplier<T> attempt) {
        return retrying(attempt, ErrorCode::retriable);
    }

    /** The same for the errors that pass a test. */
    public <T> T retrying(Supplier<T> attempt, Predicate<ErrorCode> isPassing) {
        long deadlineNanos = System.nanoTime() + timeout.toNanos();
        while (true) {
            try {
                return attempt.get();
            } catch (CliException e) {
                boolean isRetriable = e.getCause() instanceof BrokerException refusal && isPassing.test(refusal.code());
                if (!isRetriable || System.nanoTime() - deadlineNanos > 0) {
                    throw e;
                }
            }
            LockSupport.parkNanos(RETRY_PAUSE.toNanos());
        }
    }

    /** Sends a change that is safe to repeat, until none of its elements has a passing error. Fails with any other. */
    public <R> void change(RpcCall<R> request, Function<R, Stream<Optional<RpcError>>> errors) {
        retrying(
                () -> errors.apply(call(request))
                        .flatMap(Optional::stream)
                        .findFirst()
                        .map(error -> {
                            throw failure(error.exception());
                        }),
                Settlement::isPassing);
    }

    /** As {@link #call}, without waiting. */
    public <R> CompletableFuture<R> calling(RpcCall<R> request) {
        return send(admin, request, object(Json.text(request)).with("forward", true));
    }

    /** As {@link #call}, but this broker of the cluster answers for itself alone. */
    public <R> R callBroker(int brokerId, RpcCall<R> request) {
        return get(send(admin, request, object(Json.text(request)).with("forwardTo", (long) brokerId)));
    }

    /** The broker that the client reaches answers for itself alone, so the request waits for no other one. */
    public static <R> CompletableFuture<R> askDirectly(Admin admin, RpcCall<R> request) {
        return send(admin, request, request);
    }

    private static <R> CompletableFuture<R> send(Admin admin, RpcCall<R> request, Json.Writer params) {
        return admin.rpc(request.methodName(), Json.text(params))
                .thenApply(result -> request.readResult(object(result)));
    }

    /** Cuts a list into consecutive parts, for requests that take at most {@code size} elements. */
    public static <T> List<List<T>> inParts(Collection<T> all, int size) {
        return all.stream().gather(Gatherers.windowFixed(size)).toList();
    }

    public static JsonObject object(String json) {
        return Json.readObject("result", json.getBytes(StandardCharsets.UTF_8));
    }

    /** As {@link #get}. If the topic does not exist, the error suggests the most similar name. */
    public <T> T getOfTopic(String topic, CompletableFuture<T> future) {
        try {
            return await(future);
        } catch (CompletionException e) {
            throw isAbout(e, ErrorCode.UNKNOWN_TOPIC_OR_PARTITION) ? noTopic(topic) : failure(e);
        }
    }

    /** As {@link #getOfTopic}, for a group. */
    public <T> T getOfGroup(String groupId, CompletableFuture<T> future) {
        try {
            return await(future);
        } catch (CompletionException e) {
            throw isAbout(e, ErrorCode.GROUP_ID_NOT_FOUND) ? noGroup(groupId) : failure(e);
        }
    }

    /** Describes a topic. If it does not exist, the error suggests the most similar name. */
    public TopicDescription topic(String name) {
        return getOfTopic(name, admin.describeTopic(name));
    }

    /** All that this user may see, including the internal ones. */
    public List<TopicListing> topics() {
        return get(admin.listTopics());
    }

    public boolean hasTopic(String name) {
        return topics().stream().anyMatch(topic -> topic.name().equals(name));
    }

    /** Without topics. */
    public Metadata.Result metadata() {
        return call(new Metadata.Request(Optional.of(List.of()), false));
    }

    public ApiVersions.Result versions() {
        return call(new ApiVersions.Request(Optional.empty(), Optional.empty()));
    }

    public CliException noTopic(String topic) {
        List<String> names = topics().stream()
                .map(TopicListing::name)
                .filter(name -> !name.equals(topic))
                .toList();
        return CliException.noSuch("topic", topic, names, "mini-kafka topics list shows all topics");
    }

    /** The ids of all groups. */
    public List<String> groupIds() {
        return get(admin.listGroups()).stream().map(GroupListing::groupId).toList();
    }

    public CliException noGroup(String groupId) {
        return CliException.noSuch("group", groupId, groupIds(), "mini-kafka groups list shows all groups");
    }

    /** Does not wait for requests in flight. */
    @Override
    public void close() {
        admin.close(Duration.ZERO);
    }

    private static boolean isAbout(CompletionException failure, ErrorCode code) {
        return failure.getCause() instanceof BrokerException refusal && refusal.code() == code;
    }
}
