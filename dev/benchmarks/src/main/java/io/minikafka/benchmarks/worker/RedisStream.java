package io.minikafka.benchmarks.worker;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.StreamEntryID;
import redis.clients.jedis.params.XAddParams;
import redis.clients.jedis.params.XReadParams;
import redis.clients.jedis.resps.StreamEntryBinary;

/** A stream of Redis, through Jedis. The first record creates it. */
final class RedisStream implements StreamClients {
    private static final byte[] FIELD = {'v'};

    private final Jedis sender;
    private final Jedis receiver;
    private final byte[] key;
    private StreamEntryID lastReceived = new StreamEntryID();

    RedisStream(String address, String stream) {
        sender = new Jedis(HostAndPort.from(address));
        receiver = new Jedis(HostAndPort.from(address));
        key = stream.getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public void send(byte[] value) {
        sender.xadd(key, XAddParams.xAddParams(), Map.of(FIELD, value));
    }

    @Override
    public void receive(Consumer<byte[]> values) {
        List<Map.Entry<byte[], List<StreamEntryBinary>>> streams =
                receiver.xreadBinary(XReadParams.xReadParams().block(1000), Map.of(key, lastReceived));
        if (streams == null || streams.isEmpty()) {
            return;
        }
        for (StreamEntryBinary entry : streams.get(0).getValue()) {
            entry.getFields().values().forEach(values);
            lastReceived = entry.getID();
        }
    }

    @Override
    public void close() {
        sender.close();
        receiver.close();
    }
}
