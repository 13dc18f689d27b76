package io.minikafka.broker.records;

import io.minikafka.broker.connection.Cost;
import io.minikafka.broker.log.segment.TimestampOffset;
import io.minikafka.broker.request.Exchange;
import io.minikafka.broker.request.Handler;
import io.minikafka.broker.request.Offload;
import io.minikafka.broker.request.YieldException;
import io.minikafka.broker.security.Access;
import io.minikafka.broker.topic.Partition;
import io.minikafka.broker.topic.TopicRegistry;
import io.minikafka.common.IsolationLevel;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.api.ListOffsets;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.rpc.RpcError;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** {@code listOffsets}. */
record ListOffsetsHandler(TopicRegistry topics, Offload offload)
        implements Handler<ListOffsets.Request, ListOffsets.Result> {
    /** Their offsets are found in the time that it takes to change a topic. */
    private static final int PARTITIONS_PER_CHANGE = 10;

    @Override
    public void handle(ListOffsets.Request request, Exchange<ListOffsets.Result> exchange) {
        OffsetSearch search = new OffsetSearch("listOffsets");
        if (request.partitions.stream().anyMatch(asked -> asked.timestamp >= 0)) {
            offload.run(exchange, Cost.FEW_RECORDS, () -> find(request, exchange, search));
        } else {
            offload.run(
                    exchange,
                    Cost.ofTopics(request.partitions.size() / PARTITIONS_PER_CHANGE),
                    () -> find(request, exchange, search));
        }
    }

    private void find(ListOffsets.Request request, Exchange<ListOffsets.Result> exchange, OffsetSearch search) {
        Access access = exchange.client().access();
        search.beginSlice(exchange.client().mayTakeLong());
        List<ListOffsets.Found> found = new ArrayList<>();
        for (ListOffsets.Partition asked : request.partitions) {
            try {
                found.add(find(access, asked, request.isolationLevel, search));
            } catch (BrokerException e) {
                found.add(failed(asked, e));
            } catch (YieldException e) {
                search.defer(e);
            }
        }
        search.yieldIfDeferred();
        exchange.reply(new ListOffsets.Result(found));
    }

    private ListOffsets.Found find(
            Access access, ListOffsets.Partition asked, IsolationLevel isolation, OffsetSearch search) {
        Partition partition = topics.partition(access, AclOperation.DESCRIBE, asked.partition, asked.topicId);
        partition.requireInService();
        if (asked.timestamp == ListOffsets.EARLIEST) {
            return found(partition, partition.records().earliestOffset(), -1);
        }
        if (asked.timestamp == ListOffsets.LATEST) {
            return found(partition, partition.latestOffset(isolation), -1);
        }
        TimestampOffset first =
                search.firstAt(partition, asked.timestamp, isolation).orElse(new TimestampOffset(-1, -1));
        return found(partition, first.offset(), first.timestamp());
    }

    private static ListOffsets.Found found(Partition partition, long offset, long timestamp) {
        int lastEpoch = offset > partition.logStartOffset() ? partition.leaderEpochAt(offset - 1) : -1;
        return new ListOffsets.Found(
                partition.id(), Optional.of(partition.topicId()), offset, timestamp, lastEpoch, Optional.empty());
    }

    private static ListOffsets.Found failed(ListOffsets.Partition asked, BrokerException e) {
        return new ListOffsets.Found(asked.partition, Optional.empty(), -1, -1, Optional.of(RpcError.of(e)));
    }
}
