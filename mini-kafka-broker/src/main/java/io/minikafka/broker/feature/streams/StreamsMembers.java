package io.minikafka.broker.feature.streams;

import io.minikafka.broker.feature.streams.core.Endpoints;
import io.minikafka.broker.feature.streams.core.StateLayout;
import io.minikafka.broker.feature.streams.core.Status;
import io.minikafka.broker.feature.streams.core.TaskHomes;
import io.minikafka.broker.feature.streams.core.TaskRoles;
import io.minikafka.broker.feature.streams.core.Topology;
import io.minikafka.broker.feature.streams.core.TopologyPlan;
import io.minikafka.broker.group.classic.LeavingMember;
import io.minikafka.broker.group.members.ConsumerGroupMembers;
import io.minikafka.broker.group.members.GroupParts;
import io.minikafka.broker.group.members.Members;
import io.minikafka.broker.group.members.Membership;
import io.minikafka.broker.group.members.ShortInterval;
import io.minikafka.broker.group.model.Cause;
import io.minikafka.broker.group.model.GroupDescription;
import io.minikafka.broker.group.model.GroupState;
import io.minikafka.broker.group.model.GroupTopics;
import io.minikafka.broker.group.model.Member;
import io.minikafka.broker.group.model.MemberConnection;
import io.minikafka.broker.group.model.TopicChange;
import io.minikafka.broker.group.store.GroupContext;
import io.minikafka.broker.topic.config.StreamsSettings;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.OffsetCommit;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * The members of a streams group. It keeps the {@link TaskPolicy} of their reconciliation up to date, and tells them what the group waits
 * for. The first member of an empty group gets a new instance. On the coordinator's owner only.
 */
public final class StreamsMembers implements StreamsGroup {
    private static final int DEFAULT_INTERVAL_MS = 1_000;
    private static final long REPORT_NANOS = TimeUnit.SECONDS.toNanos(2);

    /** A topology and its plan take about so many times the size of its record, and so much for each topic. */
    private static final int HEAP_FACTOR = 4;

    private static final int TOPIC_BYTES = 300;

    private final String groupId;
    private final GroupContext context;
    private final Supplier<GroupTopics> topics;
    private final ConsumerGroupMembers reconciler;
    private final TopicCreation creation = new TopicCreation();
    private final HomeUpdates homeUpdates = new HomeUpdates();
    private final Map<String, Integer> requestedReports = new HashMap<>(); // the member epoch, by member id
    private final long beganNanos;
    private Optional<Status> shutdown = Optional.empty();
    private Endpoints endpoints; // null before the first heartbeat
    private Membership ofEndpoints; // the state for which they were computed

    private StreamsMembers(GroupParts group, TopologyPlan plan, StateLayout stored, TaskHomes homes, boolean isNew) {
        this.groupId = group.id();
        this.context = group.context();
        this.topics = group.topics();
        this.beganNanos = context.clock().nanos();
        StreamsSettings settings = settings();
        this.reconciler = group.reconciler()
                .apply(new TaskPolicy(
                        plan,
                        stored,
                        settings.standbyReplicas(),
                        isNew && settings.initialDelayMs() > 0,
                        settings.maxSize(),
                        bytesOf(plan.topology(), stored),
                        homes));
    }

    static StreamsMembers loaded(GroupParts group, Topology topology, StateLayout stored) {
        return new StreamsMembers(group, planOf(group, topology, stored), stored, TaskHomes.NONE, false);
    }

    /** For a group whose first member is about to join. */
    static StreamsMembers beginning(GroupParts group, Topology topology, StateLayout earlier, TaskHomes homes) {
        TopologyPlan plan = planOf(group, topology, earlier);
        Topology.requireAtMost(plan.taskCount(), TopologyPlan.MAX_TASKS, "tasks");
        group.context().config().live().requireStreamsGroups();
        return new StreamsMembers(group, plan, plan.layout(), homes, true);
    }

    private static TopologyPlan planOf(GroupParts group, Topology topology, StateLayout earlier) {
        StreamsSettings settings = group.context().config().live().streams(group.id());
        return new TopologyPlan(topology, group.topics().get(), earlier, settings.acceptedGrownTopics());
    }

    /** Includes the entries that the layout gets once the tasks can run. */
    private static long bytesOf(Topology topology, StateLayout earlier) {
        return (long) HEAP_FACTOR * TopologyRecord.sizeOf(topology)
                + (long) TOPIC_BYTES
                        * (2L * topology.topics().size() + earlier.topics().size());
    }

    StreamsHeartbeat.Result streamsHeartbeat(StreamsHeartbeat heartbeat, MemberConnection from, TopicCreator creator) {
        StreamsSettings settings = settings();
        heartbeat.topology().ifPresent(this::requireSameStructure);
        if (!layout().equals(policy().plan().layout())) {
            topicsChanged(); // stores it before any task is assigned
        }
        if (size() > 0) {
            followAccepted(settings.acceptedGrownTopics());
            follow(settings);
        }
        int sessionMs = Math.max(settings.sessionTimeoutMs(), context.config().minSessionTimeoutMs());
        long nowNanos = context.clock().nanos();
        if (state() == GroupState.STABLE) {
            homeUpdates.whileStable(reconciler, nowNanos);
        }
        TaskPolicy next = heartbeat.topology().map(this::policyFor).orElseGet(this::policy);
        int epoch = reconciler.heartbeatUnder(
                        next, heartbeat.forConsumerGroup(reconciler.membership(), policy(), sessionMs, nowNanos), from)
                .memberEpoch;
        reconciler.notifyMembers();
        if (heartbeat.shutsDown() && shutdown.isEmpty()) {
            shutdown = Optional.of(new Status(
                    Status.Code.SHUTDOWN_APPLICATION,
                    "member " + heartbeat.member().name()
                            + " has failed, and has asked the whole application to shut down"));
        }
        if (epoch > 0) {
            creation.advance(policy().plan().topicsToCreate(), creator, nowNanos);
        }
        if (epoch > 0 && epoch == heartbeat.memberEpoch() && heartbeat.tasks().isEmpty()) {
            requestOverdueReport(heartbeat.member().memberId(), nowNanos);
        }
        Optional<TaskRoles> tasks = reconciler
                .membership()
                .member(heartbeat.member().memberId())
                .filter(member -> epoch != heartbeat.memberEpoch())
                .map(policy()::assigned);
        return new StreamsHeartbeat.Result(
                epoch,
                intervalMs(heartbeat.member().memberId(), settings, sessionMs),
                settings.offsetReports(),
                epoch > 0 ? status(policy().plan()) : List.of(),
                tasks,
                endpoints());
    }

    /**
     * A thread that leaves, joins again and gets its former tasks does not report them, because it has sent that report before. Only an
     * error makes it repeat the report, so it gets a retriable one, once for each assignment.
     */
    private void requestOverdueReport(String memberId, long nowNanos) {
        Membership group = reconciler.membership();
        Member member = group.member(memberId).orElseThrow();
        long awaitedNanos = nowNanos - member.details().awaitedSinceNanos().orElse(nowNanos);
        if (awaitedNanos >= REPORT_NANOS && requestedReports.getOrDefault(memberId, 0) != member.epoch()) {
            requestedReports.keySet().removeIf(id -> group.member(id).isEmpty());
            requestedReports.put(memberId, member.epoch());
            throw new BrokerException(
                    ErrorCode.COORDINATOR_LOAD_IN_PROGRESS,
                    "group " + groupId + " waits for member " + memberId + " to report its tasks");
        }
    }

    private void requireSameStructure(Topology joining) {
        Optional<String> difference = joining.differenceFrom(policy().topology());
        if (difference.isPresent()) {
            throw new BrokerException(
                    ErrorCode.KAFKA_INVALID_REQUEST,
                    "the topology differs from that of the members of group " + groupId + ": " + difference.get()
                            + ". A new topology is accepted when all of them have left or their sessions have expired");
        }
    }

    /** The topic configs of the latest member count, so that an application can correct a refused one while an old session lasts. */
    private TaskPolicy policyFor(Topology joining) {
        TaskPolicy now = policy();
        return joining.equals(now.topology())
                ? now
                : new TaskPolicy(
                        new TopologyPlan(
                                joining, topics.get(), layout(), settings().acceptedGrownTopics()),
                        now.standbys(),
                        now.isDelayed(),
                        now.maxMembers(),
                        bytesOf(joining, layout()),
                        now.homes());
    }

    private void followAccepted(List<String> grownTopics) {
        TaskPolicy next = policy().with(policy().plan().accepting(grownTopics, topics.get()));
        if (!next.equals(policy())) {
            reconciler.use(next, Cause.reconfigured("streams.accepted.grown.topics has changed"));
        }
    }

    private void follow(StreamsSettings settings) {
        TaskPolicy now = policy();
        boolean isDelayed = now.isDelayed() && delayLeftMs(settings) > 0;
        TaskPolicy next = new TaskPolicy(
                now.plan(), settings.standbyReplicas(), isDelayed, settings.maxSize(), now.planBytes(), now.homes());
        if (!next.equals(now)) {
            reconciler.use(
                    next,
                    isDelayed == now.isDelayed()
                            ? Cause.reconfigured("the number of standby replicas is " + next.standbys())
                            : Cause.delayEnded());
        }
    }

    @Override
    public void topicsChanged() {
        TaskPolicy now = policy();
        TaskPolicy next = now.with(now.plan().updated(topics.get()));
        if (size() > 0 && !next.equals(now)) {
            reconciler.use(
                    next,
                    TopicChange.cause(now.plan().existingTopics(), next.plan().existingTopics()));
        }
    }

    private long delayLeftMs(StreamsSettings settings) {
        return settings.initialDelayMs()
                - TimeUnit.NANOSECONDS.toMillis(context.clock().nanos() - beganNanos);
    }

    /** The client gives up on a missing source topic after two intervals, and logs a warning for each response with a status. */
    private int intervalMs(String memberId, StreamsSettings settings, int sessionMs) {
        int configuredMs = Math.max(1, Math.min(settings.heartbeatIntervalMs(), sessionMs / 3));
        TopologyPlan plan = policy().plan();
        if (plan.has(Status.Code.MISSING_SOURCE_TOPICS) || creation.refusal().isPresent()) {
            return configuredMs;
        }
        int usualMs =
                settings.isIntervalSet() ? configuredMs : ShortInterval.of(DEFAULT_INTERVAL_MS, size(), configuredMs);
        int shortMs = ShortInterval.of(ShortInterval.MOVING_MS, size(), usualMs);
        if (plan.has(Status.Code.MISSING_INTERNAL_TOPICS)) {
            return shortMs;
        }
        return policy().isDelayed()
                ? (int) Math.min(usualMs, Math.max(shortMs, delayLeftMs(settings)))
                : reconciler.intervalMs(memberId, usualMs);
    }

    /** An empty group still shows what would stop its application, which has often ended for that very reason. */
    private List<Status> status(TopologyPlan plan) {
        if (size() == 0) {
            return plan.status().filter(one -> one.code() != Status.Code.MISSING_INTERNAL_TOPICS).stream()
                    .toList();
        }
        List<Status> all = new ArrayList<>();
        if (policy().isDelayed() && (plan.status().isEmpty() || delayLeftMs(settings()) > 0)) {
            all.add(new Status(
                    Status.Code.ASSIGNMENT_DELAYED,
                    "the first assignment waits for further members (streams.initial.rebalance.delay.ms)"));
        }
        Optional<String> refusal = creation.refusal().filter(why -> plan.has(Status.Code.MISSING_INTERNAL_TOPICS));
        plan.status().ifPresent(one -> all.add(refusal.map(one::withRefusal).orElse(one)));
        shutdown.ifPresent(all::add);
        return Collections.unmodifiableList(all);
    }

    private Endpoints endpoints() {
        if (ofEndpoints != reconciler.membership()) {
            ofEndpoints = reconciler.membership();
            List<Endpoints.Entry> entries = new ArrayList<>();
            for (Member member : ofEndpoints.members()) {
                StreamsDetails details = StreamsDetails.of(member);
                details.process()
                        .endpoint()
                        .ifPresent(endpoint -> entries.add(new Endpoints.Entry(
                                endpoint, member.assigned(), policy().plan().partitionsOf(details.standby()))));
            }
            endpoints = Endpoints.of(entries);
        }
        return endpoints;
    }

    /** An empty group is not told when topics change, so the plan is brought up to date here. */
    @Override
    public StreamsView view() {
        Membership group = reconciler.membership();
        TaskPolicy policy = policy();
        TopologyPlan plan = size() == 0
                ? new TopologyPlan(
                        policy.topology(), topics.get(), layout(), settings().acceptedGrownTopics())
                : policy.plan().updated(topics.get());
        return new StreamsView(
                state(),
                group.epoch(),
                plan,
                status(plan),
                settings().standbyReplicas(),
                group.members().stream()
                        .map(member -> new StreamsView.StreamThread(
                                member.identity(),
                                policy.hasReachedTarget(group, member) ? group.epoch() : member.epoch(),
                                StreamsDetails.of(member).process(),
                                policy.assigned(member),
                                policy.planned(group.target(), member)))
                        .toList());
    }

    @Override
    public StateLayout layout() {
        return policy().stored();
    }

    @Override
    public TaskHomes homes() {
        return policy().homes();
    }

    @Override
    public Optional<Members> idle(Supplier<GroupParts> group) {
        return Optional.of(new IdleStreamsGroup(group, TopologyRecord.pack(policy().topology(), layout()), homes()));
    }

    private TaskPolicy policy() {
        return (TaskPolicy) reconciler.membership().policy();
    }

    private StreamsSettings settings() {
        return context.config().live().streams(groupId);
    }

    @Override
    public GroupState state() {
        if (size() > 0 && policy().plan().status().isPresent()) {
            return GroupState.NOT_READY;
        }
        return size() > 0 && policy().isDelayed() ? GroupState.ASSIGNING : reconciler.state();
    }

    @Override
    public Set<String> describedTopics() {
        return policy().topology().topics();
    }

    @Override
    public int size() {
        return reconciler.size();
    }

    @Override
    public Optional<String> protocol() {
        return reconciler.protocol();
    }

    @Override
    public List<GroupDescription.Member> described() {
        return reconciler.described();
    }

    @Override
    public Map<TopicPartition, String> owners() {
        return reconciler.owners();
    }

    @Override
    public SortedSet<String> subscribedTopics() {
        return reconciler.subscribedTopics();
    }

    @Override
    public Optional<String> checkCommit(OffsetCommit.Request request, OffsetCommit.Partition element) {
        return reconciler.checkCommit(request, element);
    }

    @Override
    public void checkFetch(Optional<String> memberId, int memberEpoch) {
        reconciler.checkFetch(memberId, memberEpoch);
    }

    @Override
    public List<LeavingMember.Result> leave(List<LeavingMember> leaving) {
        return reconciler.leave(leaving);
    }

    @Override
    public void rebalance() {
        reconciler.rebalance();
    }

    @Override
    public void close(BrokerException reason) {
        reconciler.close(reason);
    }

    @Override
    public BrokerException refusal(ErrorCode code) {
        return refusal(groupId, code);
    }

    static BrokerException refusal(String groupId, ErrorCode code) {
        return new BrokerException(
                code,
                "group " + groupId
                        + " is a streams group; other clients can join it when all its members have left or their sessions have expired");
    }
}
