package io.minikafka.broker.filter;

import io.minikafka.common.api.DecodeRecords;
import io.minikafka.common.formats.FormatException;
import java.nio.ByteBuffer;

/** Decodes keys and values of one schema. Threads: any but an event loop, because the schema may have to be parsed again. */
public interface PayloadDecoder {

    /** Throws a {@link FormatException} unless the payload decodes to its last byte. */
    DecodeRecords.Part decode(ByteBuffer payload);
}
