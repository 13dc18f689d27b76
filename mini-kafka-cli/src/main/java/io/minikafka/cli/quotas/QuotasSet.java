package io.minikafka.cli.quotas;

import io.minikafka.cli.acls.KnownUsers;
import io.minikafka.cli.connection.ClientCommand;
import io.minikafka.cli.connection.Session;
import io.minikafka.cli.failure.CliException;
import io.minikafka.cli.failure.ExitCode;
import io.minikafka.common.config.SettingText;
import io.minikafka.common.config.SizeText;
import java.util.LinkedHashMap;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code quotas set}. */
@Command(
        name = "set",
        description = {
            "Sets quotas: producer_byte_rate and consumer_byte_rate in bytes per second, and "
                    + "request_percentage as a percentage of one network thread's time.",
            "The broker throttles clients that exceed their quota."
        },
        footer = "Example: mini-kafka quotas set --user billing producer_byte_rate=1MB")
public final class QuotasSet extends ClientCommand {
    private static final double TINY_PERCENTAGE = 0.1;

    @Mixin
    private QuotaTarget target;

    @Option(names = "--force", description = "Accepts an unusual user name, such as one with a *.")
    private boolean force;

    @Parameters(arity = "1..*", paramLabel = "QUOTA=VALUE", description = "The new quotas.")
    private Map<String, String> quotas;

    @Override
    public Integer call() {
        if (quotas.containsValue(null)) {
            throw CliException.usage("a quota has no value", "for example producer_byte_rate=1MB");
        }
        Map<String, Double> limits = new LinkedHashMap<>();
        quotas.forEach((quota, limit) -> limits.put(quota, number(quota, limit)));
        target.require();
        try (Session session = new Session(common)) {
            if (!force) {
                target.user().ifPresent(new KnownUsers(session)::check);
            }
            QuotaTarget.apply(streams, common, session, target.setting(limits));
            if (limits.getOrDefault("request_percentage", TINY_PERCENTAGE) < TINY_PERCENTAGE) {
                streams.warn(
                        "so small a request_percentage delays nearly every request by up to a second, also yours if the quota covers you; mini-kafka quotas unset removes it");
            }
        }
        return ExitCode.OK;
    }

    private static double number(String quota, String limit) {
        try {
            return Double.parseDouble(SettingText.toNumber(quota, limit));
        } catch (NumberFormatException e) {
            throw CliException.usage(
                    quota + " is '" + limit + "'", "allowed: a number; for bytes a second also " + SizeText.EXAMPLES);
        }
    }
}
