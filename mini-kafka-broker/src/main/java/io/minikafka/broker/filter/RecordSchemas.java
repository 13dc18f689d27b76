package io.minikafka.broker.filter;

import io.minikafka.broker.security.Access;
import io.minikafka.broker.topic.Partition;
import io.minikafka.broker.topic.config.TopicConfig;
import io.minikafka.common.formats.SchemaId;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** All that writes, searches and streams know of schemas. Threads: any. */
public interface RecordSchemas {

    /** Returns the check for one write to a topic that validates schemas. */
    RecordCheck check(Access access, Partition partition, TopicConfig.Validation wanted);

    /** The result is empty if the schema is unknown, or if the client may not read it. */
    CompletableFuture<Optional<PayloadDecoder>> decoder(Access access, SchemaId id);
}
