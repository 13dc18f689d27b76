package io.minikafka.it;

import io.minikafka.broker.Broker;
import io.minikafka.doubles.BrokerProcess;
import io.minikafka.doubles.Executable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A {@link TestBroker} for tests that only talk to it. In the suite {@code native}, it is a process of the executable. */
public final class ServedBroker implements AutoCloseable {
    private final InetSocketAddress address;
    private final Runnable stop;

    private ServedBroker(InetSocketAddress address, Runnable stop) {
        this.address = address;
        this.stop = stop;
    }

    /** Takes settings of the form {@code key=value}. */
    public static ServedBroker start(Path data, String... settings) throws IOException {
        if (Executable.file().isEmpty()) {
            Broker broker = TestBroker.start(data, settings);
            return new ServedBroker(broker.address(), broker::close);
        }
        List<String> words = new ArrayList<>();
        for (String setting : settings) {
            words.addAll(
                    setting.startsWith("port=")
                            ? List.of("--port", setting.substring("port=".length()))
                            : List.of("--set", setting));
        }
        List<String> program = new ArrayList<>(List.of("-Xmx512m")); // as much as the process of the tests has
        program.addAll(BrokerProcess.classPathAndMain());
        Files.createDirectories(data.getParent());
        BrokerProcess process = BrokerProcess.start(program, data, words.toArray(new String[0]));
        return new ServedBroker(process.address(), () -> {
            process.terminate();
            process.close();
        });
    }

    public InetSocketAddress address() {
        return address;
    }

    public String bootstrapServers() {
        return "127.0.0.1:" + address.getPort();
    }

    @Override
    public void close() {
        stop.run();
    }
}
