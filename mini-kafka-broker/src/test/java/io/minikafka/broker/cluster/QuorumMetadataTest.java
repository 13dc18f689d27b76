package io.minikafka.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.metadata.MetadataCommand;
import io.minikafka.broker.metadata.MetadataImage;
import io.minikafka.broker.metadata.MetadataJson;
import io.minikafka.broker.metadata.SourceSecrets;
import io.minikafka.common.api.ChangeMetadata;
import io.minikafka.common.rpc.Json;
import io.netty.util.concurrent.ImmediateEventExecutor;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

final class QuorumMetadataTest {
    private static final String IMAGE = """
            {"version":5,"nextProducerId":0,"topics":[],"mirrors":[{"name":"move","source":"127.0.0.1:11395",
            "sourceClusterId":"DqR4KJIktpyJ_cUohdV2Bg","topics":"","sinceMs":-1,"bytesPerSecond":0,"schemasFrom":"","acls":false,"state":"paused","forced":false,"deleteWhenDone":false,"sharesProducerIds":true,
            "createdMs":1798303102759,"changedMs":1798303105911,"sourceConfig":{"password":"secret"}}]}""";

    private static final class Silent implements QuorumMetadata.Cluster {
        @Override
        public CompletableFuture<ChangeMetadata.Result> change(MetadataCommand command) {
            return new CompletableFuture<>();
        }

        @Override
        public OptionalInt controller() {
            return OptionalInt.empty();
        }

        @Override
        public Set<Integer> unreachable() {
            return Set.of();
        }

        @Override
        public void applied() {}
    }

    /** A voter that starts may get a version from the controller before its own log has it. */
    @Test
    void theImageOfTheOwnLogBringsTheSecretsThatTheControllerHasLeftOut() {
        MetadataImage whole = MetadataJson.readImage(
                Json.readTrustedObject("image", new ByteArrayInputStream(IMAGE.getBytes(StandardCharsets.UTF_8))));
        QuorumMetadata metadata = new QuorumMetadata(ImmediateEventExecutor.INSTANCE, new Silent());
        List<Boolean> hasPassword = new ArrayList<>();
        metadata.onChange((before, after) ->
                hasPassword.add(after.existingMirror("move").sourceConfig().containsKey("password")));

        metadata.received(SourceSecrets.removedFrom(whole));
        metadata.logged(whole);
        metadata.received(SourceSecrets.removedFrom(whole));

        assertThat(hasPassword).containsExactly(false, true);
    }
}
