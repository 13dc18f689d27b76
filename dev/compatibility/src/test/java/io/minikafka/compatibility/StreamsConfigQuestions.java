package io.minikafka.compatibility;

import org.apache.kafka.common.config.ConfigResource;

/** The defaults and ranges of the configs of streams groups. The broker must have its default settings for them. */
final class StreamsConfigQuestions {

    private final StreamsSetup setup;
    private final Answers answers;

    StreamsConfigQuestions(StreamsSetup setup, Answers answers) {
        this.setup = setup;
        this.answers = answers;
    }

    void ask() throws Exception {
        setup.configs(new ConfigResource(ConfigResource.Type.GROUP, "without-configs")).entries().stream()
                .filter(entry -> entry.name().startsWith("streams."))
                .forEach(entry -> answers.put("group config " + entry.name(), entry.value()));
        set("streams.none", "1");
        set("streams.num.standby.replicas", "-1", "2", "3");
        set("streams.initial.rebalance.delay.ms", "-1", "0");
        set("streams.heartbeat.interval.ms", "0", "500", "6000", "50000");
        set("streams.session.timeout.ms", "0", "10000", "50000");
    }

    private void set(String name, String... values) {
        for (String value : values) {
            answers.see("set " + name + "=" + value, () -> {
                setup.configure(name + value, name, value);
                return "accepted";
            });
        }
    }
}
