package io.minikafka.broker.security;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.acl.ResourceType;
import io.minikafka.common.error.ErrorCode;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

final class AuditTest {
    private static final Logger LOG = (Logger) LoggerFactory.getLogger("io.minikafka.audit");
    private static final String TIME = "{\"time\":\"1970-01-01T00:00:00Z\",";
    private static final String HOST = "10.0.0.7";

    private final ListAppender<ILoggingEvent> lines = new ListAppender<>();
    private long nowNanos;
    private final Audit audit = new Audit(() -> Instant.EPOCH, () -> nowNanos);

    @BeforeEach
    void readTheLog() {
        lines.start();
        LOG.addAppender(lines);
        LOG.setAdditive(false);
    }

    @AfterEach
    void forgetTheLog() {
        LOG.detachAppender(lines);
        LOG.setAdditive(true);
    }

    private List<String> logged() {
        return lines.list.stream().map(ILoggingEvent::getFormattedMessage).toList();
    }

    private void refuse(String topic) {
        audit.refused("User:ann", HOST, AclOperation.READ, ResourceType.TOPIC, topic, Optional.empty());
    }

    @Test
    void writesTheSameRefusalOnceAMinuteWithACount() {
        String refusal = TIME + "\"event\":\"access\",\"principal\":\"User:ann\",\"host\":\"10.0.0.7\","
                + "\"operation\":\"READ\",\"type\":\"TOPIC\",\"name\":\"orders\",\"result\":\"refused\",\"count\":";

        for (int i = 0; i < 5; i++) {
            refuse("orders");
        }
        nowNanos += TimeUnit.MINUTES.toNanos(1);
        refuse("orders");

        assertThat(logged()).containsExactly(refusal + "1}", refusal + "5}");
    }

    /** One request may be refused thousands of names, again and again. */
    @Test
    void aRefusalIsOnlyListedAgainWhenItIsWrittenAgain() {
        refuse("orders");
        refuse("salaries");
        refuse("orders");
        assertThat(audit.refusals().newestFirst())
                .extracting(refusal -> refusal.missing.name)
                .containsExactly("salaries", "orders");

        nowNanos += TimeUnit.MINUTES.toNanos(1);
        refuse("orders");
        assertThat(audit.refusals().newestFirst())
                .extracting(refusal -> refusal.missing.name)
                .containsExactly("orders", "salaries");
    }

    @Test
    void aClientCannotFillTheDisk() {
        for (int i = 0; i < 10 * Audit.MAX_LINES; i++) {
            refuse("topic-" + i);
        }
        assertThat(logged()).hasSize(2 * Audit.MAX_LINES);

        lines.list.clear();
        refuse("x".repeat(1_000_000));
        nowNanos += TimeUnit.MINUTES.toNanos(1);
        refuse("orders");
        refuse("x".repeat(1_000_000));

        assertThat(logged().get(0)).isEqualTo(TIME + "\"event\":\"others\",\"count\":8001}");
        assertThat(logged()).hasSize(3).allMatch(line -> line.length() < 1000);
    }

    @Test
    void changesThatAreRefusedCannotFillItEither() {
        Access ann = new Access("User:ann", HOST, Authorizer.OFF);
        for (int i = 0; i < 10 * Audit.MAX_LINES; i++) {
            String names = i + "x".repeat(1000);
            audit.changedNothing(
                    ann, "createTopics", out -> out.writeString(names), ErrorCode.TOPIC_AUTHORIZATION_FAILED);
        }

        assertThat(logged()).hasSize(2 * Audit.MAX_LINES).allMatch(line -> line.length() < 1000);
    }

    /** Who has a stolen password could otherwise have a thousand refusals written first. */
    @Test
    void refusalsCannotHideALogin() {
        for (int i = 0; i < 10 * Audit.MAX_LINES; i++) {
            refuse("topic-" + i);
        }
        lines.list.clear();

        audit.loggedIn(new Access("User:ben", HOST, Authorizer.OFF), "PLAIN");

        assertThat(logged()).singleElement().asString().contains("User:ben");
    }

    @Test
    void aBatchOfChangesIsWrittenWhole() {
        String names = "x".repeat(500_000) + "last";

        audit.changed(
                new Access("User:ann", HOST, Authorizer.OFF),
                "createAcls",
                out -> out.writeString(names),
                Optional.empty());

        assertThat(logged()).singleElement().matches(line -> line.contains("xlast"));
    }

    @Test
    void writesEachChangeWithItsResult() {
        Access ann = new Access("User:ann", HOST, Authorizer.OFF);

        audit.changed(ann, "deleteTopics", out -> out.writeString("orders"), Optional.empty());
        audit.changed(
                ann,
                "deleteTopics",
                out -> out.writeString("orders"),
                Optional.of(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION));

        String change = TIME + "\"event\":\"deleteTopics\",\"principal\":\"User:ann\",\"host\":\"10.0.0.7\","
                + "\"request\":\"orders\",\"result\":";
        assertThat(logged()).containsExactly(change + "\"ok\"}", change + "\"UNKNOWN_TOPIC_OR_PARTITION\"}");
    }
}
