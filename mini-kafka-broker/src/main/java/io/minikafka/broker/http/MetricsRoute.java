package io.minikafka.broker.http;

import io.minikafka.broker.overload.SingleFlight;
import io.minikafka.broker.security.Access;
import io.minikafka.common.acl.AclOperation;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.HttpResponseStatus;
import java.nio.charset.StandardCharsets;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** {@code GET /metrics}. */
final class MetricsRoute implements RouteHandler {
    private static final Logger LOG = LoggerFactory.getLogger(MetricsRoute.class);

    private final MetricsSource metrics;
    private final SingleFlight<byte[]> text; // thousands of clients may ask together

    MetricsRoute(MetricsSource metrics) {
        this.metrics = metrics;
        this.text = new SingleFlight<>(() -> metrics.scrape().thenApply(all -> all.getBytes(StandardCharsets.UTF_8)));
    }

    @Override
    public void handle(HttpCall call) {
        Access access = call.newClient().access();
        if (!access.allowsCluster(AclOperation.DESCRIBE)) {
            throw new HttpRefusal(
                    HttpResponseStatus.FORBIDDEN, access.principal() + " has no permission to describe the cluster");
        }
        text.get().whenComplete((current, failure) -> {
            if (failure == null) {
                call.answerWith(() ->
                        HttpAnswer.of(HttpResponseStatus.OK, metrics.contentType(), Unpooled.wrappedBuffer(current)));
            } else if (failure.getCause() instanceof NoClassDefFoundError) { // the test kit has no metrics library
                call.answerWith(() -> HttpRefusal.notFound(call.path()).answer());
            } else {
                LOG.error("The metrics cannot be read", failure);
                call.answerWith(() -> HttpRefusal.internal(failure).answer());
            }
        });
    }
}
