package io.minikafka.cli.connection;

import io.minikafka.cli.failure.CliException;
import io.minikafka.common.config.Key;
import io.minikafka.common.config.Nearest;
import io.minikafka.common.config.Plugin;
import io.minikafka.common.config.SettingText;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Option;

/** The option {@code --set}, for any setting of the client that the command uses. */
public final class ClientSettings {
    private static final String INTERCEPTORS = "interceptor.classes";

    @Option(
            names = "--set",
            paramLabel = "KEY=VALUE",
            description =
                    "A setting of the client, for example acks=1, linger.ms=1s or batch.size=64KiB. May be repeated."
                            + " docs/reference/settings.md lists all settings.")
    private Map<String, String> set = new LinkedHashMap<>();

    /**
     * Returns the settings for a client. Those of the user replace those of the command.
     *
     * @throws CliException if the user has set one that is not in {@code keys}
     */
    public Map<String, String> over(CommonOptions common, Map<String, String> own, List<Key<?>> keys) {
        List<String> names = keys.stream().map(Key::name).toList();
        for (String name : set.keySet()) {
            if (!names.contains(name)) {
                throw CliException.usage(
                        "--set: there is no setting " + name,
                        Nearest.settingHint(name, names, "docs/reference/settings.md lists all settings"));
            }
        }
        Map<String, String> settings = common.clientSettings(own);
        set.forEach((name, value) -> settings.put(name, SettingText.toNumber(name, value)));
        // The client only logs that it ignores such a class, and a command shows no log.
        SettingText.elements(settings.getOrDefault(INTERCEPTORS, ""))
                .forEach(name -> Plugin.isUsable(INTERCEPTORS, name, Object.class, common::warn));
        return settings;
    }
}
