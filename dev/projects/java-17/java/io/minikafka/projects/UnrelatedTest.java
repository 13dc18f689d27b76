package io.minikafka.projects;

import static org.assertj.core.api.Assertions.assertThat;

import io.smallrye.config.SmallRyeConfigBuilder;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.test.context.junit.jupiter.SpringJUnitConfig;

/** Runs on Java 17 too, with all bridges on its class path. */
@SpringJUnitConfig
class UnrelatedTest {
    @Configuration
    static class Application {
        @Bean
        String greeting() {
            return "hello";
        }
    }

    @Test
    void springStartsItsContext(@Autowired String greeting) {
        assertThat(greeting).isEqualTo("hello");
    }

    @Test
    void theConfigurationOfQuarkusHasABrokerOnlyIfOneCanRun() {
        var config = new SmallRyeConfigBuilder().addDiscoveredSources().build();

        assertThat(config.getOptionalValue("kafka.bootstrap.servers", String.class)
                        .isPresent())
                .isEqualTo(Runtime.version().feature() >= 25);
    }
}
