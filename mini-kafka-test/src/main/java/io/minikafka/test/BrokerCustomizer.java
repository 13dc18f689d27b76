package io.minikafka.test;

import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.springframework.beans.factory.support.DefaultSingletonBeanRegistry;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.Environment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.MergedContextConfiguration;

/**
 * Starts a broker with an application context, which closes it last of all. Test classes whose annotations are equal share the
 * context, and so the broker.
 */
record BrokerCustomizer(MiniKafkaTest wanted) implements ContextCustomizer {
    private static final String BEAN = "miniKafka";

    /** The broker resolves these itself. Spring would read them as a property with a default. */
    private static final Pattern REFERENCE = Pattern.compile("\\$\\{(file|env):[^}]*}");

    @Override
    public void customizeContext(ConfigurableApplicationContext context, MergedContextConfiguration config) {
        Environment environment = context.getEnvironment();
        MiniKafka kafka =
                BrokerSpec.of(wanted, text -> resolve(text, environment)).start();
        DefaultSingletonBeanRegistry beans = (DefaultSingletonBeanRegistry) context.getBeanFactory();
        beans.registerSingleton(BEAN, kafka);
        beans.registerDisposableBean(BEAN, kafka::close);

        Map<String, Object> properties = new HashMap<>();
        properties.put("spring.kafka.bootstrap-servers", kafka.bootstrapServers());
        properties.put("spring.embedded.kafka.brokers", kafka.bootstrapServers());
        if (!wanted.bootstrapServersProperty().isEmpty()) {
            properties.put(resolve(wanted.bootstrapServersProperty(), environment), kafka.bootstrapServers());
        }
        context.getEnvironment().getPropertySources().addFirst(new MapPropertySource("Mini Kafka", properties));
    }

    private static String resolve(String text, Environment environment) {
        Matcher reference = REFERENCE.matcher(text);
        return reference.find()
                ? environment.resolvePlaceholders(text.substring(0, reference.start()))
                        + reference.group()
                        + resolve(text.substring(reference.end()), environment)
                : environment.resolvePlaceholders(text);
    }
}
