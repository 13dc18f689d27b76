package io.minikafka.admin;

import io.minikafka.common.client.ClientConfig;
import io.minikafka.common.config.ClientSettings;
import io.minikafka.common.config.Key;
import io.minikafka.common.config.Parser;
import io.minikafka.common.config.Settings;
import io.minikafka.common.text.UserText;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The settings of an admin client. Immutable. */
public final class AdminConfig {
    public static final Key<Integer> DEFAULT_API_TIMEOUT_MS = new Key<>(
            "default.api.timeout.ms",
            "60000",
            Parser.int32(1, Integer.MAX_VALUE),
            "Longest time for one call with all its retries, in ms");

    /** All settings, in the order of {@code docs/reference/settings.md}. */
    public static final List<Key<?>> KEYS = Settings.keysOf(ClientConfig.KEYS, List.of(DEFAULT_API_TIMEOUT_MS));

    private static final Logger LOG = LoggerFactory.getLogger(AdminConfig.class);

    final ClientConfig client;
    final long apiTimeoutMs;

    private AdminConfig(Settings settings) {
        this.client = ClientConfig.of(settings);
        this.apiTimeoutMs = settings.get(DEFAULT_API_TIMEOUT_MS);
    }

    /**
     * Reads settings. Values may have any type whose text is the setting's. Unknown names are logged as a warning, so
     * that the settings of a producer or consumer can be used as they are.
     *
     * @throws io.minikafka.common.config.ConfigException with one line for each wrong or missing setting
     */
    public static AdminConfig of(Map<?, ?> properties) {
        return new AdminConfig(
                ClientSettings.of(properties).parse(KEYS, (name, problem) -> LOG.warn("{}; it is left out", problem)));
    }

    /** Reads settings from a properties file. */
    static AdminConfig of(Path file) throws IOException {
        return of(UserText.readSettings(file));
    }
}
