package io.minikafka.broker.security;

import io.minikafka.common.config.ConfigException;
import io.minikafka.common.config.Secret;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.NoSuchAlgorithmException;
import java.security.URIParameter;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.security.auth.login.AppConfigurationEntry;
import javax.security.auth.login.Configuration;

/** Reads the login modules of a listener from a JAAS file, as Kafka's brokers have it. Its errors never show a password. */
public final class JaasFile {
    /** The system property that names the file. */
    public static final String PROPERTY = "java.security.auth.login.config";

    private static final String SECTION = "KafkaServer";

    /** The users of these modules are not in the file. */
    private static final Pattern WITHOUT_USERS =
            Pattern.compile("org\\.apache\\.kafka\\.common\\.security\\.\\w+\\.(Scram|OAuthBearer)LoginModule");

    private JaasFile() {}

    /**
     * The passwords of those who may log in with PLAIN, from the section {@code LISTENER.KafkaServer} or else {@code KafkaServer}.
     *
     * @param location the value of {@link #PROPERTY}
     * @throws ConfigException if the file cannot be read, or the section has a module that the broker lacks
     */
    public static Map<String, Secret> plainUsers(String location, String listener) {
        String subject = subject(location);
        Map<String, Secret> users = new HashMap<>();
        for (AppConfigurationEntry module : modules(location, listener)) {
            if (module.getLoginModuleName().equals(JaasLine.PLAIN_MODULE)) {
                Map<String, String> options = options(module);
                options.keySet().removeIf(name -> !name.startsWith(JaasLine.USER));
                JaasLine.users(subject, options).forEach(users::putIfAbsent);
            } else if (!WITHOUT_USERS.matcher(module.getLoginModuleName()).matches()) {
                throw new ConfigException(subject + " has the module " + module.getLoginModuleName() + "; allowed in "
                        + SECTION + ": Kafka's PlainLoginModule, ScramLoginModule and OAuthBearerLoginModule");
            }
        }
        return Map.copyOf(users);
    }

    /**
     * The options of the module for OAUTHBEARER in the same section; none if it has no such module.
     *
     * @throws ConfigException if the file cannot be read
     */
    public static Map<String, String> bearerOptions(String location, String listener) {
        return modules(location, listener).stream()
                .filter(module -> module.getLoginModuleName().equals(JaasLine.BEARER_MODULE))
                .findFirst()
                .map(JaasFile::options)
                .orElse(Map.of());
    }

    private static String subject(String location) {
        return "the JAAS file " + location + " (-D" + PROPERTY + ", as in KAFKA_OPTS)";
    }

    private static List<AppConfigurationEntry> modules(String location, String listener) {
        Configuration file = read(subject(location), Path.of(location.replaceFirst("^=?(file:(//)?)?", "")));
        AppConfigurationEntry[] own = file.getAppConfigurationEntry(listener.toLowerCase(Locale.ROOT) + "." + SECTION);
        AppConfigurationEntry[] modules = own == null ? file.getAppConfigurationEntry(SECTION) : own;
        return modules == null ? List.of() : List.of(modules);
    }

    private static Map<String, String> options(AppConfigurationEntry module) {
        Map<String, String> options = new HashMap<>();
        module.getOptions().forEach((name, value) -> options.put(name, value.toString()));
        return options;
    }

    private static Configuration read(String subject, Path path) {
        if (!Files.isReadable(path) || Files.isDirectory(path)) {
            throw new ConfigException(subject + " does not exist, or cannot be read");
        }
        try {
            return Configuration.getInstance("JavaLoginConfig", new URIParameter(path.toUri()));
        } catch (NoSuchAlgorithmException e) { // its cause quotes the file, so only the line number is passed on
            Matcher line = Pattern.compile("Line (\\d+)").matcher(String.valueOf(e.getCause()));
            throw new ConfigException(subject + " has a syntax error" + (line.find() ? " in line " + line.group(1) : "")
                    + "; allowed: " + SECTION + " { MODULE required NAME=\"VALUE\" …; };");
        }
    }
}
