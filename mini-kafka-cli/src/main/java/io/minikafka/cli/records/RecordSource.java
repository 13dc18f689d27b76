package io.minikafka.cli.records;

import io.minikafka.cli.failure.CliException;
import io.minikafka.producer.ProducerRecord;
import java.io.IOException;
import java.util.Optional;

/** The records in the input of {@code produce}, one after the other. */
interface RecordSource {
    /** The length of the longest text of one record. */
    int MAX_BYTES = 64 << 20;

    /**
     * Waits for the next record, and for nothing after it. Empty at the end.
     *
     * @throws CliException that names the place and what is wrong there
     */
    Optional<ProducerRecord<byte[], byte[]>> next() throws IOException;

    /** Where the last record begins. */
    Place place();

    /**
     * How a user finds a record in the input.
     *
     * @param unit "line", or "record" where a line may have several
     * @param number the first one is 1
     */
    record Place(String unit, long number) {
        @Override
        public String toString() {
            return unit + " " + number;
        }
    }
}
