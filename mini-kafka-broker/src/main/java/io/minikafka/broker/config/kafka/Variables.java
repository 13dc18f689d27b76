package io.minikafka.broker.config.kafka;

import io.minikafka.common.config.Nearest;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * The settings in environment variables. {@code KAFKA_*} and Bitnami's {@code KAFKA_CFG_*} have Kafka's names, by the rules of
 * Kafka's container image, and {@code MINI_KAFKA_*} have any name. Most variables that are no settings are no error: other
 * programs use these prefixes, too.
 */
public final class Variables {
    /** Containers get secrets as files. */
    public static final String ADMIN_PASSWORD_FILE = "MINI_KAFKA_ADMIN_PASSWORD_FILE";

    public static final String KAFKA = "KAFKA_";
    public static final String BITNAMI = "KAFKA_CFG_";
    public static final String OWN = "MINI_KAFKA_";

    /** Bitnami's image reads these without its prefix too, and then prefers that form. The other images read no other form. */
    private static final Pattern READ_BY_ALL_IMAGES = Pattern.compile(
            "(advertised\\.)?listeners|(broker|node)\\.id"
                    + "|process\\.roles|controller\\.quorum\\.voters|inter\\.broker\\.listener\\.name|listener\\.security\\.protocol\\.map"
                    + "|log\\.(dirs|retention\\.(hours|bytes)|segment\\.bytes|flush\\.interval\\.(ms|messages))|message\\.max\\.bytes"
                    + "|(auto\\.create\\.topics|delete\\.topic)\\.enable|transaction\\.state\\.log\\.(min\\.isr|replication\\.factor)"
                    + "|(default|offsets\\.topic)\\.replication\\.factor|num\\.(partitions|(io|network)\\.threads)|socket\\.\\w+\\.\\w+\\.bytes");

    /** Any of its variables will do, because all brokers of a cluster choose the same one. */
    private static final String TAG = "cluster.tag";

    /** Further names in the images of Kafka. Outside a container, other programs may have them for their own use. */
    private static final Map<String, String> ALIASES = Map.of(
            "CLUSTER_ID", TAG,
            "KAFKA_CLUSTER_ID", TAG,
            "KAFKA_KRAFT_CLUSTER_ID", TAG,
            "KAFKA_LOGS_DIRS", "log.dirs");

    /** Without one of these settings, the broker is open, alone or in another directory, or deletes other records. */
    private static final Pattern VITAL =
            Pattern.compile("authentication|authorization|tls|ssl\\.client\\.auth|listeners"
                    + "|listener\\.security\\.protocol\\.map|data\\.dir|log\\.retention\\.ms|log\\.cleanup\\.policy|cluster\\.brokers"
                    + "|controller\\.quorum\\.(voters|bootstrap\\.servers)");

    /** The values with which our own settings turn security on. */
    private static final Map<String, String> SECURE =
            Map.of("authentication", "required", "authorization", "acl", "tls", "on|auto");

    /** The launcher, the commands and the log read these. */
    private static final Set<String> READ_ELSEWHERE = Set.of(
            "MINI_KAFKA_BOOTSTRAP",
            "MINI_KAFKA_CACHE",
            "MINI_KAFKA_CONTEXT",
            "MINI_KAFKA_JIT",
            "MINI_KAFKA_OPTS",
            "MINI_KAFKA_TRAINING",
            Image.VARIABLE,
            "MINI_KAFKA_LOG_LEVEL");

    private static final String SECRETS = "/etc/kafka/secrets/";

    /** In Kafka's image, these name files in {@link #SECRETS}. */
    private static final Map<String, String> SECRET_FILES = Map.of(
            "KAFKA_SSL_KEYSTORE_FILENAME", "ssl.keystore.location",
            "KAFKA_SSL_TRUSTSTORE_FILENAME", "ssl.truststore.location",
            "KAFKA_SSL_KEY_CREDENTIALS", "ssl.key.password",
            "KAFKA_SSL_KEYSTORE_CREDENTIALS", "ssl.keystore.password",
            "KAFKA_SSL_TRUSTSTORE_CREDENTIALS", "ssl.truststore.password");

    private final Set<String> keys;
    private final boolean isInImage;
    private final Map<String, Variable> kafka = new TreeMap<>();
    private final List<Variable> files = new ArrayList<>();
    private final List<Variable> own = new ArrayList<>();
    private final Map<String, String> ignored = new TreeMap<>(); // each variable with its hint
    private final Map<String, String> mistakes = new TreeMap<>(); // each line with the setting that is lost
    private final List<String> contradictions = new ArrayList<>();

    /** A variable, and the setting that it gives. */
    public record Variable(String variable, String name, String value) {}

    private Variables(Set<String> keys, boolean isInImage) {
        this.keys = keys;
        this.isInImage = isInImage;
    }

    /** Sorts the variables, for a broker whose keys have these names. */
    public static Variables of(Map<String, String> environment, Set<String> keys) {
        Variables variables = new Variables(keys, environment.containsKey(Image.VARIABLE));
        new TreeMap<>(environment).forEach(variables::add);
        return variables;
    }

    /** Whether the variable shows that the environment was written for an image other than Apache's. */
    public static boolean isOfOtherImage(String variable) {
        return variable.startsWith(BITNAMI) || ZooKeeperVariables.CONNECT.contains(variable);
    }

    /** The settings of {@code KAFKA_*} and {@code KAFKA_CFG_*}. */
    public List<Variable> ofKafka() {
        return List.copyOf(kafka.values());
    }

    /** Those of {@link #ofKafka} that have the names of Apache's image. */
    public List<Variable> ofApache() {
        return kafka.values().stream().filter(Variables::isOfApache).toList();
    }

    private static boolean isOfApache(Variable given) {
        return given.variable().equals(variableOf(given.name(), KAFKA));
    }

    /** The settings of variables that name files with secrets. They override those of {@link #ofKafka}. */
    public List<Variable> ofFiles() {
        return files;
    }

    /** The settings of {@code MINI_KAFKA_*}, which override all others. */
    public List<Variable> own() {
        return own;
    }

    /**
     * A line for the log, if some variables look like settings and are none. It has no values, which may be secrets.
     *
     * @param isUsed whether another rule has obeyed a variable
     */
    public Optional<String> note(Predicate<String> isUsed) {
        List<String> named = ignored.keySet().stream()
                .filter(isUsed.negate())
                .map(variable -> variable + ignored.get(variable))
                .toList();
        return named.isEmpty()
                ? Optional.empty()
                : Optional.of("These variables are not settings of the broker: " + String.join(", ", named));
    }

    /** A line for each pair of variables that give one setting different values. */
    public List<String> contradictions() {
        return contradictions;
    }

    /** A line for each misspelt variable without which the broker would expose or lose data. */
    public List<String> mistakes(Predicate<String> isGiven) {
        return mistakes.keySet().stream()
                .filter(line -> !isGiven.test(mistakes.get(line)))
                .toList();
    }

    /** What Kafka's image takes for {@code listeners} if it has none: the advertised ones, at all addresses. */
    public static Optional<Variable> defaultListeners(List<Variable> ofKafka) {
        return ofKafka.stream()
                .filter(given -> given.name().equals("advertised.listeners")
                        && !given.value().isBlank())
                .map(given -> new Variable(
                        given.variable(), "listeners", given.value().replaceAll("://[^,]*:(?=[0-9$])", "://0.0.0.0:")))
                .findFirst();
    }

    private void add(String variable, String value) {
        if (variable.equals(ADMIN_PASSWORD_FILE)) {
            files.add(new Variable(variable, "admin.password", "${file:" + value + "}"));
        } else if (SECRET_FILES.containsKey(variable)) {
            String name = SECRET_FILES.get(variable);
            String path = SECRETS + value;
            files.add(new Variable(variable, name, name.endsWith(".password") ? "${file:" + path + "}" : path));
        } else if (isServicePort(variable, value) || (!isInImage && ALIASES.containsKey(variable))) {
            ignored.put(variable, "");
        } else if (variable.startsWith(BITNAMI)) {
            addOfBitnami(variable, value);
        } else if (ALIASES.containsKey(variable)) {
            kafka.merge(ALIASES.get(variable), new Variable(variable, ALIASES.get(variable), value), this::choose);
        } else if (variable.startsWith(KAFKA)) {
            addOfKafka(new Variable(variable, nameOf(variable, KAFKA), value), KAFKA);
        } else if (variable.startsWith(OWN) && !READ_ELSEWHERE.contains(variable)) {
            addOwn(new Variable(variable, nameOf(variable, OWN), value));
        }
    }

    /** Compose files pass on variables that are not set as empty ones. With {@code _FILE}, the value is in a file. */
    private void addOfBitnami(String variable, String value) {
        String name = nameOf(variable, BITNAMI);
        String withoutFile = name.replaceFirst("\\.file$", "");
        if (value.isBlank()) {
            return;
        }
        boolean isInFile = !withoutFile.equals(name) && !isOfKafka(name) && isOfKafka(withoutFile);
        addOfKafka(
                isInFile
                        ? new Variable(variable, withoutFile, "${file:" + value + "}")
                        : new Variable(variable, name, value),
                BITNAMI);
    }

    /** Clients use such variables as KAFKA_HOST and KAFKA_PORT, so these prefixes do not give our own settings. */
    private void addOfKafka(Variable given, String prefix) {
        boolean isForBroker = isInImage || prefix.equals(BITNAMI);
        if (given.name().equals("broker.id") && given.value().strip().equals("-1")) {
            ignored.put(given.variable(), " (-1 means no id)");
        } else if (isOfKafka(given.name()) || (isForBroker && isFormer(given.name()))) {
            kafka.merge(given.name(), given, this::choose);
        } else if (keys.contains(given.name())) {
            ignored.put(given.variable(), " (" + variableOf(given.name(), OWN) + " is one)");
            if (isForBroker && SECURE.containsKey(given.name()) && given.value().matches(SECURE.get(given.name()))) {
                addMistake(given, given.name(), OWN);
            }
        } else {
            ignore(given, prefix, KafkaTable.broker().names(), isForBroker);
        }
    }

    /** Of two variables for one setting. */
    private Variable choose(Variable one, Variable other) {
        boolean isOtherPlain = one.variable().startsWith(BITNAMI) || isOfApache(other);
        Variable plain = isOtherPlain ? other : one;
        Variable loser = plain.equals(one) ? other : one;
        if (plain.value().isBlank()) {
            return loser;
        }
        if (!plain.value().strip().equals(loser.value().strip())) {
            if (READ_BY_ALL_IMAGES.matcher(plain.name()).matches()
                    || plain.name().equals(TAG)) {
                ignored.put(loser.variable(), " (" + plain.variable() + " overrides it)");
            } else {
                contradictions.add(
                        one.variable() + " and " + other.variable() + " have different values, and the images of"
                                + " Kafka differ in which applies; allowed: one of them");
            }
        }
        return plain;
    }

    private void addOwn(Variable given) {
        if (keys.contains(given.name()) || isOfKafka(given.name()) || isFormer(given.name())) {
            own.add(given);
        } else {
            Set<String> names = new HashSet<>(KafkaTable.broker().names());
            names.addAll(keys);
            ignore(given, OWN, names, true);
        }
    }

    /** @param isForBroker whether no client can have been meant */
    private void ignore(Variable given, String prefix, Set<String> names, boolean isForBroker) {
        Optional<String> meant = Nearest.setting(given.name(), names);
        ignored.put(
                given.variable(),
                meant.map(near -> " (did you mean " + variableOf(near, prefix) + "?)")
                        .orElse(""));
        meant.filter(near ->
                        isForBroker && VITAL.matcher(Synonyms.settingOf(near)).matches())
                .ifPresent(near -> addMistake(given, near, prefix));
    }

    private void addMistake(Variable given, String meant, String prefix) {
        mistakes.put(
                given.variable() + " is not a setting; did you mean " + variableOf(meant, prefix) + "?",
                Synonyms.settingOf(meant));
    }

    /** Kubernetes makes MINI_KAFKA_PORT=tcp://10.0.0.7:9092 for a service with the name mini-kafka. */
    static boolean isServicePort(String variable, String value) {
        return (variable.startsWith(KAFKA) || variable.startsWith(OWN))
                && variable.endsWith("_PORT")
                && value.matches("(tcp|udp|sctp)://.*");
    }

    private static boolean isOfKafka(String name) {
        return name.startsWith(Translation.LISTENER_PREFIX)
                || KafkaTable.broker().find(name).isPresent();
    }

    private static boolean isFormer(String name) {
        return !ZooKeeperVariables.READ_NAMES.contains(name)
                && KafkaTable.formerBroker().find(name).isPresent();
    }

    /**
     * One underscore stands for a dot, two for an underscore, and three for a dash. As in Bitnami's image, the listeners SASL_SSL
     * and SASL_PLAINTEXT need only one.
     */
    private static String nameOf(String variable, String prefix) {
        return variable.substring(prefix.length())
                .toLowerCase(Locale.ROOT)
                .replace('_', '.')
                .replace("...", "-")
                .replace("..", "_")
                .replaceFirst(
                        "^(listener\\.name\\.sasl)\\.(plaintext|ssl(?=\\.(ssl|sasl|plain|scram|oauthbearer|connections)))",
                        "$1_$2");
    }

    private static String variableOf(String name, String prefix) {
        return prefix + name.toUpperCase(Locale.ROOT).replace('.', '_');
    }
}
