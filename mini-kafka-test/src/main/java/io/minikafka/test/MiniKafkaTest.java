package io.minikafka.test;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Gives a test class a broker of its own, which forgets its records between the tests. Tests, and methods such as
 * {@code @BeforeEach}, get it as a parameter of the type {@link MiniKafka}.
 *
 * <p>With Spring the broker belongs to the application context. {@code spring.kafka.bootstrap-servers} leads to it, and so does
 * {@code spring.embedded.kafka.brokers}. The attributes may contain Spring's placeholders.
 *
 * <p>Without Spring, a nested class with this annotation adds its topics to the broker of the outer class. It gets a broker of its
 * own if it asks for other settings, or for a topic with another number of partitions.
 */
@Documented
@Inherited
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
@ExtendWith(MiniKafkaExtension.class)
public @interface MiniKafkaTest {
    /** When the broker forgets what tests have left. */
    enum Reset {
        /**
         * Before each test method but the broker's first, and before its {@code @BeforeEach}. Records, commits of groups without members, and faults
         * go, and so do share groups without members; topics, members and the configs of groups stay.
         */
        EACH_TEST,
        /** Never: for test methods that run in parallel. */
        NEVER
    }

    /** Topics that exist before the first test: {@code "orders"}, or {@code "orders:3"} for three partitions. */
    String[] topics() default {};

    /** Settings of the broker as {@code "name=value"}, for example {@code "auto.create.topics.enable=false"}. */
    String[] brokerProperties() default {};

    /** With Spring: a further property that gets the broker's address. */
    String bootstrapServersProperty() default "";

    Reset reset() default Reset.EACH_TEST;
}
