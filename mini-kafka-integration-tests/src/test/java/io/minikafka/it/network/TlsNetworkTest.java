package io.minikafka.it.network;

import java.nio.file.Path;

/** Three brokers with a cluster key, and clients with TLS. */
final class TlsNetworkTest extends ThreeBrokersTestBase {
    @Override
    Hosts newHosts(Path logs) throws Exception {
        Hosts three = new Hosts(logs, 3);
        three.useTls();
        return three;
    }
}
