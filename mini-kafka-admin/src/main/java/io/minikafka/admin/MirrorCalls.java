package io.minikafka.admin;

import io.minikafka.common.api.AlterMirror;
import io.minikafka.common.api.CreateMirror;
import io.minikafka.common.api.DescribeMirrors;
import io.minikafka.common.mirror.CreatedMirror;
import io.minikafka.common.mirror.MirrorChange;
import io.minikafka.common.mirror.MirrorDescription;
import io.minikafka.common.mirror.NewMirror;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** The requests about mirrors. Any broker answers them. For any thread. */
final class MirrorCalls {
    private final AdminCalls calls;

    MirrorCalls(AdminCalls calls) {
        this.calls = calls;
    }

    CompletableFuture<CreatedMirror> create(NewMirror mirror) {
        CreateMirror.Request request = new CreateMirror.Request(
                mirror.name,
                mirror.source,
                mirror.sourceConfig,
                mirror.topicPattern,
                mirror.sinceMs,
                mirror.bytesPerSecond,
                mirror.schemasFrom,
                mirror.acls);
        return calls.call("creating mirror " + mirror.name, request)
                .thenApply(result -> new CreatedMirror(result.topics, result.skippedTopics, result.warnings));
    }

    CompletableFuture<List<MirrorDescription>> describe() {
        return calls.call("describing mirrors", new DescribeMirrors.Request())
                .thenApply(result -> result.fields.list("mirrors", MirrorDescription::new));
    }

    CompletableFuture<List<String>> alter(String name, MirrorChange change) {
        return calls.call(
                        "changing mirror " + name,
                        new AlterMirror.Request(
                                name, change.action, change.force, change.sourceConfig, change.bytesPerSecond))
                .thenApply(result -> result.warnings);
    }
}
