package io.minikafka.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.metadata.BrokerImage;
import io.minikafka.broker.metadata.BrokerImage.State;
import io.minikafka.broker.metadata.MetadataImage;
import io.minikafka.broker.security.SecurityImage;
import java.net.InetSocketAddress;
import java.util.Arrays;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class VotersTest {
    private static final Map<Integer, InetSocketAddress> THREE = Stream.of(1, 2, 3)
            .collect(Collectors.toMap(id -> id, id -> broker(id).address()));

    private static BrokerImage broker(int id) {
        return new BrokerImage(id, "folder " + id, 1, "host", 9091 + id, State.ACTIVE, false);
    }

    private static MetadataImage image(BrokerImage... brokers) {
        Map<Integer, BrokerImage> byId =
                Arrays.stream(brokers).collect(Collectors.toMap(BrokerImage::id, Function.identity()));
        return new MetadataImage(1, Map.of(), byId, 0, SecurityImage.EMPTY);
    }

    private static Set<Integer> next(BrokerImage... brokers) {
        return Voters.next(image(brokers), THREE, Set.of(1, 2), Set.of()).keySet();
    }

    @Test
    void aBrokerThatWasRemovedStopsVotingBeforeThoseThatRun() {
        assertThat(next(broker(1), broker(2))).containsExactlyInAnyOrder(1, 2);
    }

    @Test
    void aBrokerThatLeavesStopsVotingBeforeThoseThatStay() {
        assertThat(next(broker(1), broker(2), broker(3).leave())).containsExactlyInAnyOrder(1, 2);
    }

    @Test
    void aBrokerThatIsDownDoesNotBecomeTheOnlyVoter() {
        MetadataImage image =
                image(broker(1).with(State.FENCED), broker(2), broker(3).leave());

        assertThat(Voters.wanted(image, THREE.keySet())).containsExactly(2);
        assertThat(Voters.next(image, THREE, Set.of(2, 3), Set.of())).containsOnlyKeys(2, 3);
    }

    @Test
    void noVoterIsRemovedUnlessAMajorityOfTheOthersIsKnownToRun() {
        MetadataImage image = image(broker(1), broker(2), broker(3).leave());

        assertThat(Voters.next(image, THREE, Set.of(2, 3), Set.of())).isEqualTo(THREE);
    }

    @Test
    void aBrokerThatIsReplacedVotesUntilTheNextOneIsReady() {
        assertThat(next(broker(1), broker(2), broker(4).with(State.FENCED))).containsExactlyInAnyOrder(1, 2, 3);
    }
}
