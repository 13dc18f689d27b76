package io.minikafka.broker.kafka;

import io.minikafka.broker.log.LogRegion;
import io.minikafka.broker.metadata.TopicNames;
import io.minikafka.broker.records.DiskWait;
import io.minikafka.broker.records.PartitionReader;
import io.minikafka.broker.records.ReaderEpochs;
import io.minikafka.broker.security.Access;
import io.minikafka.broker.topic.Partition;
import io.minikafka.broker.topic.TopicRegistry;
import io.minikafka.common.api.Fetch;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.CurrentLeader;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.record.AbortedTransaction;
import io.minikafka.wire.message.FetchRequest.FetchPartition;
import io.minikafka.wire.message.FetchResponse;
import io.minikafka.wire.message.FetchResponse.FetchableTopicResponse;
import io.minikafka.wire.message.FetchResponse.PartitionData;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;

/** What one fetch found in the partitions of a session. Owns the records until {@link #send}. On the event loop. */
public final class FetchedPartitions implements AutoCloseable {
    private final FetchSession session;
    private final PartitionReader reader;
    private final Function<ErrorCode, Short> codes;
    private final Function<BrokerException, Optional<CurrentLeader>> leaderIn;
    private final List<News> news = new ArrayList<>();
    private NamedLeaders leaders = NamedLeaders.NONE;
    private FetchedOffsets offsets; // null unless __consumer_offsets was read
    private boolean urgent; // an error, a redirection or a divergence does not wait for records

    private record News(SessionPartition partition, PartitionData data) {}

    private FetchedPartitions(
            FetchSession session,
            int maxBytes,
            Function<ErrorCode, Short> codes,
            Function<BrokerException, Optional<CurrentLeader>> leaderIn) {
        this.codes = codes;
        this.leaderIn = leaderIn;
        this.session = session;
        this.reader = new PartitionReader(maxBytes);
    }

    /** Checks the partitions that are due, and reads their records within {@code maxBytes}. {@code codes} gives the number of an error, and {@code leaderIn} the leader that it names. */
    public static FetchedPartitions of(
            FetchSession session,
            TopicRegistry topics,
            Access access,
            int maxBytes,
            Function<ErrorCode, Short> codes,
            Function<BrokerException, Optional<CurrentLeader>> leaderIn) {
        FetchedPartitions fetched = new FetchedPartitions(session, maxBytes, codes, leaderIn);
        try {
            for (SessionPartition partition : session.due(access.version())) {
                fetched.look(partition, topics, access);
            }
            return fetched;
        } catch (Throwable t) {
            fetched.close();
            throw t;
        }
    }

    private void look(SessionPartition partition, TopicRegistry topics, Access access) {
        try {
            Partition found = partition.find(topics, access);
            OptionalInt nearer =
                    session.rack().isEmpty() ? OptionalInt.empty() : topics.replicaIn(session.rack(), found);
            if (nearer.isPresent()) {
                redirect(partition, found, nearer.getAsInt());
            } else {
                read(partition, found);
            }
        } catch (BrokerException e) {
            PartitionData data = new PartitionData();
            data.errorCode = codes.apply(e.code());
            data.highWatermark = -1;
            leaderIn.apply(e).ifPresent(leader -> name(leader, data));
            add(partition, data);
            urgent = true;
        }
    }

    /** A follower is in the rack of the consumer. */
    private void redirect(SessionPartition partition, Partition log, int follower) {
        PartitionData data = new PartitionData();
        tell(log.offsets(), data);
        data.preferredReadReplica = follower;
        add(partition, data);
        urgent = true;
    }

    private void name(CurrentLeader named, PartitionData data) {
        leaders = leaders.with(named);
        data.currentLeader = new FetchResponse.LeaderIdAndEpoch();
        data.currentLeader.leaderId = named.id;
        data.currentLeader.leaderEpoch = named.leaderEpoch;
    }

    private void read(SessionPartition partition, Partition log) {
        FetchPartition asked = partition.asked();
        ReaderEpochs.check(log, asked.currentLeaderEpoch);
        if (asked.lastFetchedEpoch >= 0 && diverges(partition, log)) {
            return;
        }
        boolean isOffsets = log.id().topic().equals(TopicNames.CONSUMER_OFFSETS);
        if (isOffsets && offsets == null) {
            offsets = new FetchedOffsets(codes);
        }
        LogRegion region = isOffsets
                ? offsets.read(reader, log, asked, session.isolation())
                : reader.read(log, asked.fetchOffset, asked.partitionMaxBytes, session.isolation());
        Fetch.Offsets ends = log.offsets();
        if (!region.isEmpty() || !partition.isTold(ends.highWatermark, ends.logStartOffset)) {
            PartitionData data = new PartitionData();
            data.records = region::sizeInBytes;
            if (isOffsets) {
                offsets.add(region, asked.fetchOffset, data);
            }
            tell(ends, data);
            data.abortedTransactions = region.abortedTransactions().stream()
                    .map(FetchedPartitions::aborted)
                    .toList();
            add(partition, data);
        } else if (asked.fetchOffset
                >= log.readableOffset(session.isolation())) { // otherwise there was only no room for its records
            session.idle(partition);
        }
    }

    /** Tells the client where its log differs, if it does. An offset before the log's start is out of range instead. */
    private boolean diverges(SessionPartition partition, Partition log) {
        FetchPartition asked = partition.asked();
        if (asked.lastFetchedEpoch > log.leaderEpoch()) {
            throw BrokerException.ofElement(
                    ErrorCode.OFFSET_OUT_OF_RANGE, log.id() + " has no leader epoch " + asked.lastFetchedEpoch);
        }
        Optional<Fetch.Diverging> end = ReaderEpochs.diverging(log, asked.lastFetchedEpoch, asked.fetchOffset);
        if (end.isEmpty() || asked.fetchOffset < log.offsets().logStartOffset) {
            return false;
        }
        PartitionData data = new PartitionData();
        tell(log.offsets(), data);
        data.divergingEpoch = new FetchResponse.EpochEndOffset();
        data.divergingEpoch.epoch = end.get().epoch;
        data.divergingEpoch.endOffset = end.get().endOffset;
        add(partition, data);
        urgent = true;
        return true;
    }

    private static void tell(Fetch.Offsets ends, PartitionData data) {
        data.highWatermark = ends.highWatermark;
        data.lastStableOffset = ends.lastStableOffset;
        data.logStartOffset = ends.logStartOffset;
    }

    private static FetchResponse.AbortedTransaction aborted(AbortedTransaction transaction) {
        FetchResponse.AbortedTransaction aborted = new FetchResponse.AbortedTransaction();
        aborted.producerId = transaction.producerId;
        aborted.firstOffset = transaction.firstOffset;
        return aborted;
    }

    private void add(SessionPartition partition, PartitionData data) {
        data.partitionIndex = partition.key().partition();
        news.add(new News(partition, data));
    }

    /** See {@link DiskWait#yieldIfLoading}. */
    public void yieldIfLoading(DiskWait disk) {
        disk.yieldIfLoading(reader);
    }

    public boolean isEnough(int minBytes) {
        return reader.isEnough(minBytes) || urgent || session.isEmpty();
    }

    /** See {@link PartitionReader#availableOffsets}. */
    public long availableOffsets() {
        return reader.availableOffsets();
    }

    /** The response, whose records are the regions of {@link #send}. The session counts it as sent. */
    public FetchResponse response() {
        FetchResponse response = new FetchResponse();
        response.sessionId = session.id();
        response.responses = new ArrayList<>();
        response.nodeEndpoints = leaders.endpoints(FetchResponse.NodeEndpoint::new, (named, endpoint) -> {
            endpoint.nodeId = named.id;
            endpoint.host = named.host;
            endpoint.port = named.port;
        });
        if (reader.isThrottled() && !urgent && session.id() == FetchSession.NO_ID) {
            // As in Apache Kafka: a partition without batches would look as if compaction had emptied it.
            return response;
        }
        FetchableTopicResponse topic = null;
        for (News each : news) {
            PartitionKey key = each.partition.key();
            if (topic == null || !topic.topicId.equals(key.topicId()) || !topic.topic.equals(key.topic())) {
                topic = new FetchableTopicResponse();
                topic.topicId = key.topicId();
                topic.topic = key.topic();
                topic.partitions = new ArrayList<>();
                response.responses.add(topic);
            }
            topic.partitions.add(each.data);
            each.partition.told(each.data);
            if (each.data.records != null && each.data.records.sizeInBytes() > 0) {
                session.served(each.partition);
            }
        }
        return response;
    }

    /** What has to be translated before the response is sent; empty if it has no records of {@code __consumer_offsets}. */
    public Optional<FetchedOffsets> offsets() {
        return offsets == null || offsets.storedBytes() == 0 ? Optional.empty() : Optional.of(offsets);
    }

    /** See {@link PartitionReader#countAsMirrored}. */
    public void countAsMirrored() {
        reader.countAsMirrored();
    }

    /** Gives the regions away to be sent, and counts them as read. */
    public List<LogRegion> send() {
        return reader.send();
    }

    @Override
    public void close() {
        reader.close();
    }
}
