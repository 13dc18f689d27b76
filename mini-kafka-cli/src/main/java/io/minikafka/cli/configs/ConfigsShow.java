package io.minikafka.cli.configs;

import io.minikafka.admin.ConfigEntry;
import io.minikafka.cli.connection.ClientCommand;
import io.minikafka.cli.connection.Session;
import io.minikafka.cli.failure.ExitCode;
import io.minikafka.cli.terminal.TextTable;
import io.minikafka.common.config.SettingText;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code configs show}. */
@Command(
        name = "show",
        description =
                "Shows the configs of a topic or group, or the settings or log levels of a broker, and where each value comes from.")
public final class ConfigsShow extends ClientCommand {
    @Mixin
    private BrokerOptions brokers;

    @Option(names = "--changed", description = "Shows only values that are not defaults.")
    private boolean changed;

    @Parameters(
            arity = "0..*",
            paramLabel = "[TOPIC] [KEY]",
            description = "The topic, and the names of configs. Default: all configs.")
    private List<String> words = new ArrayList<>();

    @Override
    public Integer call() {
        ConfigTarget target = new ConfigTarget(brokers, words);
        List<String> keys = target.rest();
        try (Session session = new Session(common)) {
            List<ConfigEntry> all = target.entries(session);
            keys.forEach(key -> target.requireName(key, all));
            List<ConfigEntry> shown = all.stream()
                    .filter(config -> keys.isEmpty() || keys.contains(config.name()))
                    .filter(config -> !changed || config.source() != ConfigEntry.Source.DEFAULT)
                    .toList();
            if (common.json()) {
                shown.forEach(config -> printJson(target, config));
            } else {
                print(shown, !keys.isEmpty());
            }
        }
        return ExitCode.OK;
    }

    private void print(List<ConfigEntry> configs, boolean withMeaning) {
        TextTable table = new TextTable("KEY", "VALUE", "FROM", "DEFAULT");
        configs.forEach(config -> table.row(
                config.name(),
                config.isSensitive() ? "[hidden]" : SettingText.withUnit(config.name(), config.value()),
                source(config),
                SettingText.withUnit(config.name(), config.defaultValue())));
        table.printTo(streams.out());
        if (withMeaning) {
            configs.forEach(config -> streams.say(config.name() + ": " + config.documentation()));
        }
    }

    private static String source(ConfigEntry config) {
        return config.source().name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    private void printJson(ConfigTarget target, ConfigEntry config) {
        streams.out().jsonObject(out -> {
            target.writeName(out);
            out.writeStringField("name", config.name());
            out.writeStringField("value", config.value());
            out.writeStringField("default", config.defaultValue());
            out.writeStringField("source", source(config));
            out.writeBooleanField("readOnly", config.isReadOnly());
            out.writeStringField("doc", config.documentation());
        });
    }
}
