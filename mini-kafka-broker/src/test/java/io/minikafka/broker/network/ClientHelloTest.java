package io.minikafka.broker.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.testing.Seeds;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.util.Random;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ClientHelloTest {
    /** The first bytes of a connection with TLS. */
    private static byte[] hello(String... protocols) throws GeneralSecurityException, SSLException {
        SSLEngine engine = SSLContext.getDefault().createSSLEngine("broker.example.com", 9092);
        engine.setUseClientMode(true);
        SSLParameters parameters = engine.getSSLParameters();
        parameters.setApplicationProtocols(protocols);
        engine.setSSLParameters(parameters);
        ByteBuffer out = ByteBuffer.allocate(engine.getSession().getPacketBufferSize());
        engine.wrap(ByteBuffer.allocate(0), out);
        byte[] bytes = new byte[out.flip().remaining()];
        out.get(bytes);
        return bytes;
    }

    @ParameterizedTest
    @CsvSource({"'', CLIENT", "http/1.1, CLIENT", "h2 http/1.1, CLIENT", "h2, VOTER", "mini-kafka-broker, BROKER"})
    void theOnlyProtocolThatIsOfferedDecides(String offered, ClientHello expected) throws Exception {
        byte[] bytes = hello(offered.isEmpty() ? new String[0] : offered.split(" "));

        for (int length = 0; length < bytes.length; length++) {
            assertThat(ClientHello.of(Unpooled.wrappedBuffer(bytes, 0, length))).isEqualTo(ClientHello.UNDECIDED);
        }
        ByteBuf all = Unpooled.wrappedBuffer(bytes);
        assertThat(ClientHello.of(all)).isEqualTo(expected);
        assertThat(all.readableBytes()).isEqualTo(bytes.length);
    }

    @Test
    void brokenOnesAreClients() throws Exception {
        long seed = Seeds.one();
        Random random = new Random(seed);
        byte[] valid = hello("http/1.1");
        for (int i = 0; i < 100_000; i++) {
            byte[] broken = valid.clone();
            for (int change = 0; change < 3; change++) {
                broken[5 + random.nextInt(broken.length - 5)] = (byte) random.nextInt();
            }
            assertThat(ClientHello.of(Unpooled.wrappedBuffer(broken)))
                    .as("seed %d, round %d", seed, i)
                    .isEqualTo(ClientHello.CLIENT);
        }
    }
}
