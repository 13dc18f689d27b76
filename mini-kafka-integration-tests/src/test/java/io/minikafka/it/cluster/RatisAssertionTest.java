package io.minikafka.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.doubles.JavaProcess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The program is a text, because only the quorum's module compiles against Ratis. */
@Tag("process")
final class RatisAssertionTest {
    private static final String PROGRAM = """
            import java.net.*;
            import org.apache.ratis.thirdparty.io.netty.buffer.Unpooled;
            import org.apache.ratis.thirdparty.io.netty.channel.*;
            import org.apache.ratis.thirdparty.io.netty.channel.nio.NioEventLoopGroup;
            import org.apache.ratis.thirdparty.io.netty.channel.socket.nio.NioSocketChannel;

            class Closing {
                public static void main(String[] args) throws Exception {
                    ServerSocket peer = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                    EventLoopGroup loop = new NioEventLoopGroup(1);
                    Channel channel = new NioSocketChannel();
                    loop.register(channel).sync();
                    channel.connect(peer.getLocalSocketAddress()).sync();
                    loop.submit(() -> {
                        channel.write(Unpooled.copyInt(1)).addListener(ChannelFutureListener.CLOSE);
                        channel.writeAndFlush(Unpooled.copyInt(2));
                    }).sync();
                    System.exit(peer.accept().getInputStream().readAllBytes().length == 8 ? 0 : 2);
                }
            }
            """;

    @Test
    void aConnectionThatClosesInTheMiddleOfAFlushDoesNotEndTheProcess(@TempDir Path folder) throws Exception {
        Path source = Files.writeString(folder.resolve("Closing.java"), PROGRAM);
        Path errors = folder.resolve("errors");
        List<String> words = new ArrayList<>(JavaProcess.FATAL_ASSERTIONS);
        words.addAll(List.of("-Xmx256m", "-cp", System.getProperty("java.class.path"), source.toString()));

        try (JavaProcess process = JavaProcess.start(words, errors, line -> {})) {
            assertThat(process.awaitEnd()).as(Files.readString(errors)).isZero();
        }
    }
}
