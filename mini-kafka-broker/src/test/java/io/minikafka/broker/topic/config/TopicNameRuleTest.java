package io.minikafka.broker.topic.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.common.config.ConfigException;
import io.minikafka.common.config.Key;
import io.minikafka.common.config.Settings;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class TopicNameRuleTest {
    private static final String TEMPLATE = "<env>.<team>.<application>.<type>";
    private final TopicNameRule rule = new TopicNameRule(TEMPLATE, TopicNameRule.Case.KEBAB);

    @ParameterizedTest
    @ValueSource(strings = {"prod.payments.card-billing.events", "a.b.c.1", "app-counts-store-changelog"})
    void aNameThatFitsIsAccepted(String name) {
        assertThatCode(() -> rule.check(name)).doesNotThrowAnyException();
    }

    @Test
    void aRefusalNamesTheRuleTheWrongPartAndAnExample() {
        assertRefused(rule, "orders", TEMPLATE + " in kebab-case: it has 1 part instead of 4");
        assertRefused(
                rule,
                "prod.Payments.billing.events",
                "<team> is \"Payments\"; allowed: a-z and 0-9, words joined by -"
                        + ". A name that does: my-env.my-team.my-application.my-type");
        assertRefused(rule, "prod..billing.events", "<team> is \"\"");
    }

    @Test
    void partsMayBeFixedAndInSnakeCase() {
        TopicNameRule snake = new TopicNameRule("acme.<business unit>", TopicNameRule.Case.SNAKE);

        assertThatCode(() -> snake.check("acme.spare_parts")).doesNotThrowAnyException();
        assertRefused(snake, "acme.spare-parts", "words joined by _. A name that does: acme.my_business_unit");
        assertRefused(snake, "other.parts", "acme is \"other\"; allowed: acme");
    }

    @Test
    void itsOwnExampleFits() {
        rule.check("my-env.my-team.my-application.my-type");
    }

    @Test
    void withoutATemplateEveryNameIsAccepted() {
        assertThatCode(() -> new TopicNameRule("", TopicNameRule.Case.KEBAB).check("Any_name"))
                .doesNotThrowAnyException();
    }

    @Test
    void aWrongTemplateIsRefusedAtTheStart() {
        Key<String> key = new Key<>("topic.name.template", "", TopicNameRule.templateParser(), "");

        for (String wrong : List.of("<env", "<env>.", ".<env>", "<a>-<b>", "<a>..<b>", "$team")) {
            assertThatThrownBy(() -> Settings.parse(List.of(key), Map.of(key.name(), wrong)))
                    .isInstanceOf(ConfigException.class)
                    .hasMessageContaining("each <name> or a fixed word");
        }
        assertThat(Settings.parse(List.of(key), Map.of(key.name(), TEMPLATE)).get(key))
                .isEqualTo(TEMPLATE);
    }

    private static void assertRefused(TopicNameRule rule, String name, String why) {
        assertThatThrownBy(() -> rule.check(name))
                .isInstanceOfSatisfying(
                        BrokerException.class,
                        refusal -> assertThat(refusal.code()).isEqualTo(ErrorCode.INVALID_TOPIC_EXCEPTION))
                .hasMessageContaining("\"" + name + "\"")
                .hasMessageContaining(why);
    }
}
