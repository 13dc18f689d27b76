package io.minikafka.broker.kafka.api;

import static io.minikafka.broker.kafka.Messages.each;

import io.minikafka.broker.connection.Cost;
import io.minikafka.broker.kafka.FetchSession;
import io.minikafka.broker.kafka.FetchedOffsets;
import io.minikafka.broker.kafka.FetchedPartitions;
import io.minikafka.broker.kafka.KafkaCall;
import io.minikafka.broker.kafka.KafkaHandlers;
import io.minikafka.broker.records.DiskWait;
import io.minikafka.broker.request.Exchange;
import io.minikafka.broker.request.WaitingFetch;
import io.minikafka.broker.request.YieldException;
import io.minikafka.broker.stats.TopicTraffic;
import io.minikafka.broker.topic.TopicRegistry;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.wire.message.FetchRequest;
import io.minikafka.wire.message.FetchResponse;
import io.minikafka.wire.message.FetchResponse.FetchableTopicResponse;
import io.minikafka.wire.message.FetchResponse.PartitionData;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;

/** Fetch: reads the partitions of the connection's session, and waits until there is enough. */
public final class FetchApi {
    private final TopicRegistry topics;
    private final LongSupplier nanos;
    private final AtomicInteger lastSessionId = new AtomicInteger();

    public FetchApi(TopicRegistry topics, LongSupplier nanos) {
        this.topics = topics;
        this.nanos = nanos;
    }

    public void addTo(KafkaHandlers handlers) {
        handlers.add(FetchRequest.API, this::fetch, FetchApi::failed);
    }

    private void fetch(FetchRequest request, KafkaCall<FetchResponse> call) {
        if (!call.client().isOpen()) { // since another thread read the request: nobody would end the session
            call.exchange().abandon();
            return;
        }
        call.fetchSession().update(request, call.version(), this::newSessionId);
        Attempt attempt = new Attempt(request, call);
        try {
            if (request.maxWaitMs <= 0) {
                attempt.answer();
            } else if (!attempt.answerIfEnough()) {
                WaitingFetch.start(call.client(), attempt, request.maxWaitMs);
            }
        } catch (YieldException e) {
            WaitingFetch.start(call.client(), attempt, request.maxWaitMs);
        }
    }

    /**
     * A positive id that no other session of the broker has, so that a client cannot continue the session of another
     * connection.
     */
    private int newSessionId() {
        return lastSessionId.updateAndGet(last -> last == Integer.MAX_VALUE ? 1 : last + 1);
    }

    /**
     * A request without a session names all its partitions, and each gets the error. Otherwise the error is for the
     * whole session.
     */
    private static FetchResponse failed(FetchRequest request, KafkaCall<FetchResponse> call, BrokerException failure) {
        FetchResponse response = new FetchResponse();
        short code = call.code(failure.code());
        if (request.sessionEpoch > 0 || isOfSession(failure.code())) {
            response.errorCode = code;
        } else {
            response.responses = each(request.topics, FetchableTopicResponse::new, (topic, answer) -> {
                answer.topic = topic.topic;
                answer.topicId = topic.topicId;
                answer.partitions = each(topic.partitions, PartitionData::new, (asked, partition) -> {
                    partition.partitionIndex = asked.partition;
                    partition.errorCode = code;
                    partition.highWatermark = -1;
                });
            });
        }
        return response;
    }

    private static boolean isOfSession(ErrorCode error) {
        return error == ErrorCode.FETCH_SESSION_ID_NOT_FOUND
                || error == ErrorCode.INVALID_FETCH_SESSION_EPOCH
                || error == ErrorCode.FETCH_SESSION_TOPIC_ID_ERROR;
    }

    private final class Attempt implements WaitingFetch.Attempt {
        private final FetchRequest request;
        private final KafkaCall<FetchResponse> call;
        private final FetchSession session;
        private final DiskWait disk = new DiskWait();
        private long availableOffsets;

        Attempt(FetchRequest request, KafkaCall<FetchResponse> call) {
            this.request = request;
            this.call = call;
            this.session = call.fetchSession();
        }

        @Override
        public void listen(Runnable waiter) {
            session.listen(waiter);
        }

        @Override
        public void stopListening(Runnable waiter) {
            session.stopListening();
        }

        @Override
        public boolean answerIfEnough() {
            return answer(request.minBytes);
        }

        @Override
        public long availableOffsets() {
            return availableOffsets;
        }

        @Override
        public void answer() {
            answer(0);
        }

        /** The next request may change the session. */
        @Override
        public void hurry() {
            disk.end();
        }

        private boolean answer(int minBytes) {
            long startNanos = nanos.getAsLong();
            try (FetchedPartitions fetched = FetchedPartitions.of(
                    session,
                    topics,
                    call.client().access(),
                    call.exchange().maxFetchBytes(request.maxBytes),
                    call::code,
                    call::leaderIn)) {
                fetched.yieldIfLoading(disk);
                if (!fetched.isEnough(minBytes)) {
                    availableOffsets = fetched.availableOffsets();
                    return false;
                }
                FetchResponse response = fetched.response();
                if (session.id() == FetchSession.NO_ID) {
                    session.close();
                }
                if (call.clientId().startsWith(TopicTraffic.MIRROR_CLIENT_ID)) {
                    fetched.countAsMirrored();
                }
                call.exchange().waitedUntil(startNanos);
                Optional<FetchedOffsets> offsets = fetched.offsets();
                if (offsets.isPresent()) {
                    Cost cost = Cost.ofRecords(offsets.get().storedBytes());
                    call.replyConverted(cost, response, fetched.send(), offsets.get()::translate);
                } else {
                    call.exchange().reply(response, fetched.send());
                }
                return true;
            }
        }

        @Override
        public Exchange<?> exchange() {
            return call.exchange();
        }
    }
}
