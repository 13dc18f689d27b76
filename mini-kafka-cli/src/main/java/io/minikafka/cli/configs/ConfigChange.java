package io.minikafka.cli.configs;

import io.minikafka.admin.ConfigChanges;
import io.minikafka.admin.ConfigEntry;
import io.minikafka.admin.Execution;
import io.minikafka.cli.connection.CommonOptions;
import io.minikafka.cli.connection.LossWarnings;
import io.minikafka.cli.connection.Session;
import io.minikafka.cli.failure.CliException;
import io.minikafka.cli.failure.ExitCode;
import io.minikafka.cli.terminal.Streams;
import io.minikafka.cli.terminal.TextTable;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.config.SettingText;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Changes configs of a topic, a group or brokers, and shows their values before and after.
 *
 * @param ask gets a question before a change that needs consent, and throws unless the user agrees
 */
public record ConfigChange(Streams streams, CommonOptions common, boolean dryRun, Consumer<String> ask) {
    /** Reads words of the form KEY=VALUE. */
    public static ConfigChanges parse(List<String> words) {
        ConfigChanges changes = ConfigChanges.NONE;
        for (String word : words) {
            int equals = word.indexOf('=');
            if (equals <= 0) {
                throw CliException.usage("'" + word + "' is not KEY=VALUE", "for example retention.ms=7d");
            }
            String name = word.substring(0, equals);
            changes = changes.set(name, toNumbers(name, word.substring(equals + 1)));
        }
        return changes;
    }

    /** As {@link SettingText#toNumber}, also for a list of times. */
    public static String toNumbers(String name, String value) {
        return Arrays.stream(value.split(",", -1))
                .map(element -> SettingText.toNumber(name, element))
                .collect(Collectors.joining(","));
    }

    public int applyToGroup(String groupId, ConfigChanges changes) {
        BrokerOptions options = new BrokerOptions();
        options.group = groupId;
        return apply(new ConfigTarget(options, List.of()), changes);
    }

    int apply(ConfigTarget target, ConfigChanges changes) {
        Set<String> names = new TreeSet<>(changes.toSet().keySet());
        names.addAll(changes.toUnset());
        try (Session session = new Session(common, AclOperation.ALTER_CONFIGS)) {
            List<ConfigEntry> before = target.changeable(session);
            if (!target.isBroker()) { // a broker says better why it cannot change a setting
                names.forEach(name -> target.requireName(name, before));
            }
            Map<String, String> old = values(before);
            TieringGuard.requireConsent(names, old, planned(before, changes));
            confirm(session, target, changes);
            target.alter(session, changes, dryRun ? Execution.DRY_RUN : Execution.APPLY);
            Map<String, String> now = dryRun ? planned(before, changes) : values(target.changeable(session));
            report(target, names, old, now);
            TieringGuard.warning(names, now).ifPresent(streams::warn);
        }
        return ExitCode.OK;
    }

    private void confirm(Session session, ConfigTarget target, ConfigChanges changes) {
        LossWarnings losses = new LossWarnings(session, streams);
        List<String> warnings = losses.of(target.lossCheck(changes));
        if (!warnings.isEmpty()) {
            target.alter(session, changes, Execution.DRY_RUN); // a change that is refused needs no warning
            losses.print(warnings);
        }
        if (!dryRun && !warnings.isEmpty()) {
            ask.accept("Change " + target.described() + " anyway?");
        }
    }

    private static Map<String, String> values(List<ConfigEntry> configs) {
        return configs.stream().collect(Collectors.toMap(ConfigEntry::name, ConfigEntry::value));
    }

    private static Map<String, String> planned(List<ConfigEntry> before, ConfigChanges changes) {
        return before.stream()
                .collect(Collectors.toMap(
                        ConfigEntry::name,
                        config -> changes.toUnset().contains(config.name())
                                ? config.defaultValue()
                                : changes.toSet().getOrDefault(config.name(), config.value())));
    }

    private void report(ConfigTarget target, Set<String> names, Map<String, String> old, Map<String, String> now) {
        if (common.json()) {
            names.forEach(name -> streams.out().jsonObject(out -> {
                target.writeName(out);
                out.writeStringField("name", name);
                out.writeStringField("before", old.get(name));
                out.writeStringField("value", now.get(name));
                out.writeBooleanField("dryRun", dryRun);
            }));
            return;
        }
        TextTable table = new TextTable("KEY", "BEFORE", dryRun ? "WOULD BE" : "NOW");
        names.forEach(name ->
                table.row(name, SettingText.withUnit(name, old.get(name)), SettingText.withUnit(name, now.get(name))));
        table.printTo(streams.out());
    }
}
