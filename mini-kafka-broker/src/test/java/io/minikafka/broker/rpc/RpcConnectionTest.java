package io.minikafka.broker.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.connection.TestShares;
import io.minikafka.common.rpc.Frame;
import io.minikafka.common.rpc.FrameDecoder;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RpcConnectionTest {
    private final RpcConnection connection = new RpcConnection(null, null, null);

    /** A thousand new clients may send one at the same time. */
    @ParameterizedTest
    @CsvSource({"100, 10000, false", "10000, 0, true"})
    void longRequestsNeedMuchTimeButNotRecords(int envelopeBytes, int attachmentBytes, boolean muchTime) {
        EmbeddedChannel channel = TestShares.timeless(new EmbeddedChannel(new FrameDecoder(1 << 20, 1 << 20)));
        channel.writeInbound(Unpooled.buffer()
                .writeInt(4 + envelopeBytes + attachmentBytes)
                .writeInt(envelopeBytes)
                .writeZero(envelopeBytes + attachmentBytes));

        try (Frame frame = channel.readInbound()) {
            assertThat(connection.needsMuchTime(frame)).isEqualTo(muchTime);
        }
    }
}
