package io.minikafka.broker.connection;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.ssl.SslHandler;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What comes before the end of a handshake, which never ends here. */
@Timeout(30)
final class EncryptedInboxTest {
    private static final int KB = 1 << 10;

    /** 256 KB for short requests. */
    private final MemoryBudget budget = new MemoryBudget(1 << 20);

    private final List<EmbeddedChannel> channels = new ArrayList<>();

    @AfterEach
    void closeConnections() {
        channels.forEach(EmbeddedChannel::finishAndReleaseAll);
    }

    private final class Connection {
        long nowNanos;
        final EmbeddedChannel channel = TestShares.withClock(new EmbeddedChannel(), () -> nowNanos);
        int decrypted;
        int reads; // of the socket

        Connection(long nanosForAPart) throws NoSuchAlgorithmException {
            channels.add(channel);
            ConnectionMemory memory = new ConnectionMemory(channel, TestPeer.of(channel), budget);
            SslHandler tls = new SslHandler(SSLContext.getDefault().createSSLEngine());
            channel.pipeline()
                    .addLast(new ChannelOutboundHandlerAdapter() {
                        @Override
                        public void read(ChannelHandlerContext ctx) {
                            reads++;
                        }
                    })
                    .addLast(memory, new EncryptedInbox(memory, tls))
                    .addLast(new SimpleChannelInboundHandler<ByteBuf>() {
                        @Override
                        protected void channelRead0(ChannelHandlerContext ctx, ByteBuf records) {
                            decrypted += records.readableBytes();
                            nowNanos += nanosForAPart;
                        }
                    });
        }
    }

    private static ByteBuf records(int count, int length) {
        ByteBuf records = Unpooled.buffer();
        for (int i = 0; i < count; i++) {
            records.writeByte(0x16).writeShort(0x0301).writeShort(length).writeZero(length);
        }
        return records;
    }

    @Test
    void manyShortRecordsWaitForTheTurnOfTheirClient() throws NoSuchAlgorithmException {
        Connection connection = new Connection(TimeUnit.MILLISECONDS.toNanos(2));

        connection.channel.writeInbound(records(1000, 1));

        assertThat(connection.decrypted).isLessThan(6000);
        assertThat(connection.channel.config().isAutoRead()).isFalse();
        while (connection.decrypted < 6000) {
            connection.channel.runPendingTasks();
        }
        assertThat(connection.channel.config().isAutoRead()).isTrue();
    }

    @Test
    void whatAClientSendsBeforeItHangsUpIsNotLost() throws NoSuchAlgorithmException {
        Connection connection = new Connection(TimeUnit.MILLISECONDS.toNanos(2));

        connection.channel.writeInbound(records(1000, 1));
        assertThat(connection.decrypted).isLessThan(6000);
        connection.channel.close();

        assertThat(connection.decrypted).isEqualTo(6000);
    }

    @Test
    void onlySomeThousandRecordsOfAClientThatHasHungUpAreDecrypted() throws NoSuchAlgorithmException {
        Connection connection = new Connection(TimeUnit.MILLISECONDS.toNanos(1));
        connection.channel.writeInbound(records(10_000, 1));

        connection.channel.pipeline().fireChannelInactive();

        assertThat(connection.decrypted).isBetween(4096 * 6, 7000 * 6);
    }

    @Test
    void longHandshakesWaitForMemory() throws NoSuchAlgorithmException {
        ByteBuf begun = records(1, 10 * KB).writerIndex(4 * KB);
        Connection first = new Connection(0);
        first.channel.writeInbound(begun.copy());
        for (int i = 0; i < 2; i++) {
            new Connection(0).channel.writeInbound(begun.copy());
        }
        assertThat(budget.held()).isEqualTo(3 * 64 * KB); // all that newcomers get

        Connection further = new Connection(0);
        further.channel.writeInbound(begun.copy());
        further.channel.read(); // as TLS does
        assertThat(further.reads).isZero();
        assertThat(further.channel.config().isAutoRead()).isFalse();
        first.channel.close();
        further.channel.runPendingTasks();
        assertThat(further.channel.config().isAutoRead()).isTrue();
        assertThat(further.reads).isOne();
    }

    @Test
    void littleIsReadBeforeTheHandshakeHasEnded() throws NoSuchAlgorithmException {
        Connection connection = new Connection(0);

        connection.channel.writeInbound(records(7, 10 * KB));
        connection.channel.writeInbound(records(1, 10 * KB));

        assertThat(connection.decrypted).isEqualTo(7 * (10 * KB + 5));
        assertThat(connection.channel.config().isAutoRead()).isFalse();
    }

    @Test
    void shortRecordsThatWaitForTheClientTakeLittleMemory() throws NoSuchAlgorithmException {
        EmbeddedChannel channel = new Connection(0).channel;

        channel.writeOutbound(Unpooled.buffer(17 * KB).writeZero(27));

        ByteBuf record = channel.readOutbound();
        assertThat(record.readableBytes()).isEqualTo(27);
        assertThat(record.capacity()).isLessThan(KB);
        record.release();
    }
}
