package io.minikafka.broker.cluster.forward;

import io.minikafka.broker.cluster.Peers;
import io.minikafka.broker.coordinator.CoordinatorRuntime;
import io.minikafka.broker.metadata.BrokerImage;
import io.minikafka.broker.metadata.MetadataStore;
import io.minikafka.broker.metadata.PartitionLeaders;
import io.minikafka.broker.metadata.TopicNames;
import io.minikafka.broker.request.BrokerAddresses;
import io.minikafka.broker.request.Client;
import io.minikafka.broker.request.Dispatcher;
import io.minikafka.broker.request.Forwarding;
import io.minikafka.broker.stats.Writers;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.ApiMethod;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.rpc.JsonObject;
import io.minikafka.common.tls.ClientTls;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;

/**
 * Lets simple clients ask any broker of the cluster. JSON records, and methods with a {@link MethodRouter}, are forwarded for
 * all of them. Whoever calls over HTTP, or
 * says {@code "forward":true}, can ask for anything: the answer is that of the whole cluster, or that of the broker that the
 * request names. A request that was forwarded is not forwarded again, so that brokers which disagree about a leader do not
 * send it in circles.
 *
 * <p>Threads: any.
 */
public final class Forwarder implements Forwarding {
    private static final Split.Form<JsonObject> PARTITIONS = new Split.Form<>(
            "partitions",
            "partitions",
            element -> JsonObject.EMPTY
                    .with("topic", element.string("topic"))
                    .with("partition", element.int64("partition", -1, Integer.MAX_VALUE, -1)));

    private static final Split.Form<String> GROUPS =
            new Split.Form<>("groups", "groups", id -> JsonObject.EMPTY.with("groupId", id));

    private static final Split.Form<String> TRANSACTIONS =
            new Split.Form<>("transactionalIds", "transactions", id -> JsonObject.EMPTY.with("transactionalId", id));

    private final PartitionLeaders leaders;
    private final Brokers brokers;
    private final JsonProduce produce;
    private final Map<ApiMethod, MethodRouter> routers = new EnumMap<>(ApiMethod.class);
    private volatile Writers writers; // null until the features have started

    /**
     * @param peers connections for this purpose alone, since answers are large
     * @param hasLogins whether the other brokers check what the client may do
     */
    public Forwarder(
            PartitionLeaders leaders, MetadataStore metadata, Dispatcher dispatcher, Peers peers, boolean hasLogins) {
        this.leaders = leaders;
        this.brokers = new Brokers(leaders.brokerId(), metadata, dispatcher, peers, new OpenFetches(), hasLogins);
        this.produce = new JsonProduce(leaders);
    }

    /** Lets a feature route its methods. Must be called before the first request. */
    public Forwarder withRouter(MethodRouter router, ApiMethod... methods) {
        for (ApiMethod method : methods) {
            routers.put(method, router);
        }
        return this;
    }

    /** Counts forwarded writes there, because their leaders do not know the client. */
    public void countIn(Writers table) {
        writers = table;
    }

    public PartitionLeaders leaders() {
        return leaders;
    }

    public Brokers brokers() {
        return brokers;
    }

    @Override
    public Optional<Forwarded> route(ApiMethod method, JsonObject params, Origin origin) {
        if (JsonRequest.isForwarded(params) || method == ApiMethod.AUTHENTICATE) { // a login is for this connection
            return Optional.empty();
        }
        OptionalInt named = origin.broker().isPresent() ? origin.broker() : JsonRequest.broker(params);
        if (routers.containsKey(method)) {
            return routers.get(method).route(method, params, named);
        }
        if (named.isPresent()) {
            return to(named, method, params);
        }
        boolean hasRecords = method == ApiMethod.PRODUCE || method == ApiMethod.FETCH;
        return hasRecords || origin.isHttp() || JsonRequest.mayBeForwarded(params)
                ? routeByMethod(method, params)
                : Optional.empty();
    }

    /** Has no default, so a new method does not compile until it is decided which broker serves it. */
    private Optional<Forwarded> routeByMethod(ApiMethod method, JsonObject params) {
        return switch (method) {
            case PRODUCE -> produce(params);
            case FETCH -> fetch(params);
            case LIST_OFFSETS, DELETE_RECORDS, DESCRIBE_PRODUCERS, DESCRIBE_HOLDS -> split(byLeader(method, params));
            case DESCRIBE_GROUPS, DESCRIBE_QUEUES, DELETE_GROUPS ->
                split(byCoordinator(method, params, GROUPS, TopicNames.CONSUMER_OFFSETS));
            case DESCRIBE_TRANSACTIONS ->
                split(byCoordinator(method, params, TRANSACTIONS, TopicNames.TRANSACTION_STATE));
            case CONSUMER_GROUP_HEARTBEAT,
                    OFFSET_COMMIT,
                    OFFSET_FETCH,
                    ALTER_OFFSETS,
                    DELETE_OFFSETS,
                    TXN_OFFSET_COMMIT,
                    SHARE_GROUP_HEARTBEAT,
                    DELETE_SHARE_GROUP_OFFSETS ->
                to(coordinator(TopicNames.CONSUMER_OFFSETS, params.string("groupId")), method, params);
            case INIT_PRODUCER_ID, END_TXN, ABORT_TRANSACTION -> to(transactionOwner(params), method, params);
            case VERIFY_MIRROR ->
                params.has("partition") ? to(OptionalInt.of(leaderOf(params)), method, params) : Optional.empty();
            case LIST_GROUPS -> everywhere(method, params, "groups");
            case LIST_TRANSACTIONS -> everywhere(method, params, "transactions");
            case DESCRIBE_LOG_DIRS -> logDirs(params);
            case DISMISS_LOSSES -> everywhere(method, params, "replicas");
            case ELECT_LEADERS, REASSIGN_PARTITIONS, REMOVE_BROKER ->
                to(brokers.metadata().controller(), method, params);
            case RECEIVE,
                    ACKNOWLEDGE,
                    REGISTER_SCHEMA,
                    FIND_SCHEMA,
                    CHECK_SCHEMA,
                    CHECK_SCHEMA_IMPORT,
                    CHANGE_SCHEMAS,
                    GET_SCHEMA,
                    LIST_SCHEMAS,
                    DELETE_SCHEMAS,
                    DESCRIBE_SUBJECTS,
                    DESCRIBE_BUCKET,
                    SAVE_BUCKET,
                    RESTORE_TOPIC,
                    DESCRIBE_TOPIC_RESTORE,
                    ALTER_SUBJECTS -> throw new IllegalStateException("no feature has added a router for " + method);
            // The broker that was asked serves these.
            case API_VERSIONS,
                    RPC_DISCOVER,
                    METADATA,
                    CREATE_TOPICS,
                    DELETE_TOPICS,
                    FIND_COORDINATOR,
                    CREATE_PARTITIONS,
                    DESCRIBE_CONFIGS,
                    ALTER_CONFIGS,
                    DESCRIBE_BROKER,
                    DESCRIBE_HISTORY,
                    DESCRIBE_CLUSTER,
                    CHECK_STOP,
                    CHECK_REMOVAL,
                    DESCRIBE_RETENTION,
                    DESCRIBE_DISKS,
                    DESCRIBE_LINKS,
                    CHECK_LINK,
                    REGISTER_BROKER,
                    BROKER_HEARTBEAT,
                    ALTER_PARTITIONS,
                    CHANGE_METADATA,
                    FOLLOW_METADATA,
                    ADD_PARTITIONS_TO_TXN,
                    WRITE_TXN_MARKERS,
                    DESCRIBE_LAG,
                    FIND_TRANSACTION,
                    CHECK_COMPACTION,
                    READ_INTACT,
                    CHECK_LOG,
                    DESCRIBE_DAMAGE,
                    DESCRIBE_USERS,
                    CREATE_USER,
                    CHANGE_PASSWORD,
                    DELETE_USER,
                    CREATE_TOKEN,
                    DELETE_TOKEN,
                    ALTER_SCRAM_CREDENTIALS,
                    AUTHENTICATE,
                    DESCRIBE_ACLS,
                    CREATE_ACLS,
                    DELETE_ACLS,
                    EXPLAIN_ACCESS,
                    CHECK_ACCESS_CHANGE,
                    CHECK_LOSS,
                    PLAN_MOVES,
                    DESCRIBE_FLOW,
                    DESCRIBE_THROUGHPUT,
                    DESCRIBE_REFUSALS,
                    DESCRIBE_QUOTAS,
                    ALTER_QUOTAS,
                    CREATE_QUEUE,
                    SETTLE_DEAD_LETTERS,
                    COUNT_DEAD_LETTERS,
                    COUNT_JOBS,
                    LIST_POSITIONS,
                    LOAD_QUEUE,
                    WRITE_QUEUE,
                    RESERVE_WORKER,
                    WRITE_DEAD_LETTER,
                    DECODE_RECORDS,
                    ENCODE_RECORDS,
                    CREATE_MIRROR,
                    DESCRIBE_MIRRORS,
                    MIRROR_OFFSETS,
                    BUCKET_STEP,
                    ALTER_MIRROR -> Optional.empty();
        };
    }

    /** Forwards a request to {@code broker}. If that is empty, this broker serves the request and reports why there is none. */
    public Optional<Forwarded> to(OptionalInt broker, ApiMethod method, JsonObject params) {
        return broker.isEmpty() || broker.getAsInt() == brokers.self()
                ? Optional.empty()
                : Optional.of((client, waits) ->
                        brokers.ask(client, broker.getAsInt(), method, params).thenApply(JsonResult::new));
    }

    private Optional<Forwarded> split(Split<?> request) {
        return request.isOnlyFor(brokers.self())
                ? Optional.empty()
                : Optional.of(
                        (client, waits) -> request.askAll(brokers, client, 0).thenApply(JsonResult::new));
    }

    private Optional<Forwarded> fetch(JsonObject params) {
        boolean isJson = params.string("format", "batches").equals("json");
        return !isJson || byLeader(ApiMethod.FETCH, params).isOnlyFor(brokers.self())
                ? Optional.empty()
                : Optional.of((client, waits) -> new JsonFetch(
                                params, changed -> byLeader(ApiMethod.FETCH, changed), brokers, client)
                        .ask(waits)
                        .thenApply(JsonResult::new));
    }

    private Optional<Forwarded> produce(JsonObject params) {
        List<JsonObject> elements = params.list("partitions", element -> element);
        boolean isJson = elements.stream().allMatch(element -> element.has("records"));
        boolean isOwn =
                elements.stream().allMatch(element -> element.has("partition") && leaderOf(element) == brokers.self());
        if (!isJson || isOwn) {
            return Optional.empty();
        }
        int waitMs = params.int32("timeoutMs", 0, Integer.MAX_VALUE, 30_000);
        return Optional.of((client, waits) -> produce.createMissing(params, brokers, client)
                .thenCompose(created -> new ForwardedWrite(
                                produce.withPartitions(params),
                                some -> new Split<>(ApiMethod.PRODUCE, params, PARTITIONS, some, this::leaderOf)
                                        .askAll(brokers, client, waitMs)
                                        .thenApply(result -> counted(client, result)),
                                client)
                        .send(waitMs))
                .thenApply(JsonResult::new));
    }

    private JsonObject counted(Client client, JsonObject result) {
        for (JsonObject written : result.list("partitions", element -> element)) {
            if (writers != null && !written.has("error") && leaderOf(written) != brokers.self()) {
                writers.add(
                        new Writers.Pair(
                                written.string("topic"),
                                client.name().orElse(""),
                                client.access().principal(),
                                client.access().host(),
                                true),
                        written.int32("count"));
            }
        }
        return result;
    }

    private Split<JsonObject> byLeader(ApiMethod method, JsonObject params) {
        return new Split<>(method, params, PARTITIONS, params.list("partitions", element -> element), this::leaderOf);
    }

    /** This broker can say what is wrong with a partition that has no leader. */
    private int leaderOf(JsonObject element) {
        int partition = element.int32("partition", Integer.MIN_VALUE, Integer.MAX_VALUE, -1);
        return leaders.of(new TopicPartition(element.string("topic"), partition))
                .orElse(brokers.self());
    }

    private Split<String> byCoordinator(ApiMethod method, JsonObject params, Split.Form<String> form, String topic) {
        ToIntFunction<String> coordinator = key -> coordinator(topic, key).orElse(brokers.self());
        return new Split<>(method, params, form, params.strings(form.asked()), coordinator);
    }

    private OptionalInt coordinator(String topic, String key) {
        return CoordinatorRuntime.coordinatorOf(leaders, topic, key);
    }

    /** The coordinator of the transactional id. If the request names a partition instead, the leader of that. */
    private OptionalInt transactionOwner(JsonObject params) {
        if (params.has("transactionalId")) {
            return coordinator(TopicNames.TRANSACTION_STATE, params.string("transactionalId"));
        }
        return params.has("topic") ? OptionalInt.of(leaderOf(params)) : OptionalInt.empty();
    }

    @Override
    public BrokerAddresses addresses() {
        return brokers.addresses();
    }

    @Override
    public Optional<ClientTls> tls() {
        return brokers.peers().tls();
    }

    @Override
    public Map<InetSocketAddress, List<Integer>> otherLeaders(String topic, Optional<List<Integer>> partitions) {
        Map<Integer, BrokerImage> known = brokers.metadata().brokers();
        Map<InetSocketAddress, List<Integer>> byLeader = new LinkedHashMap<>();
        boolean isOwn = true;
        for (int partition : partitions.orElseGet(
                () -> IntStream.range(0, leaders.partitionCount(topic)).boxed().toList())) {
            OptionalInt leader = leaders.of(new TopicPartition(topic, partition));
            if (leader.isEmpty() && partition < leaders.partitionCount(topic)) {
                throw new BrokerException(
                        ErrorCode.NOT_LEADER_OR_FOLLOWER, topic + "-" + partition + " has no leader now");
            }
            if (leader.isEmpty() || !known.containsKey(leader.getAsInt())) {
                return Map.of();
            }
            isOwn &= leader.getAsInt() == brokers.self();
            BrokerImage broker = known.get(leader.getAsInt());
            byLeader.computeIfAbsent(broker.address(), id -> new ArrayList<>()).add(partition);
        }
        return isOwn ? Map.of() : byLeader;
    }

    private Optional<Forwarded> everywhere(ApiMethod method, JsonObject params, String list) {
        return Optional.of((client, waits) -> brokers.askAll(client, method, params)
                .thenApply(answers -> {
                    List<JsonObject> all = answers.values().stream()
                            .flatMap(answer -> answer.list(list, element -> element).stream())
                            .toList();
                    return new JsonResult(JsonObject.EMPTY.with(list, all));
                }));
    }

    private Optional<Forwarded> logDirs(JsonObject params) {
        ClusterLogDirs dirs = new ClusterLogDirs(leaders, brokers.self());
        return Optional.of((client, waits) -> brokers.askReachable(client, ApiMethod.DESCRIBE_LOG_DIRS, params)
                .thenApply(answers -> new JsonResult(dirs.merged(answers))));
    }
}
