package io.minikafka.cli.quotas;

import io.minikafka.cli.connection.CommonOptions;
import io.minikafka.cli.connection.Session;
import io.minikafka.cli.connection.SessionCommand;
import io.minikafka.cli.terminal.Streams;
import io.minikafka.cli.terminal.TextTable;
import io.minikafka.common.acl.UserNames;
import io.minikafka.common.api.DescribeQuotas;
import io.minikafka.common.config.SettingText;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import picocli.CommandLine.Command;

/** {@code quotas list}. */
@Command(name = "list", description = "Lists the quotas of users and client ids.")
public final class QuotasList extends SessionCommand {
    @Override
    protected void run(Session session) {
        String none = "no quotas: nobody is slowed down; mini-kafka quotas set --help shows how to set one";
        print(streams, common, session.call(new DescribeQuotas.Request()).quotas, none);
    }

    static void print(Streams streams, CommonOptions common, List<DescribeQuotas.Quotas> quotas, String ifNone) {
        if (common.json()) {
            quotas.forEach(streams.out()::json);
        } else if (quotas.isEmpty()) {
            streams.out().line(ifNone);
        } else {
            printTable(streams, quotas);
        }
    }

    private static void printTable(Streams streams, List<DescribeQuotas.Quotas> quotas) {
        TextTable table = new TextTable("USER", "CLIENT ID", "QUOTA", ">VALUE");
        quotas.forEach(each -> new TreeMap<>(each.values)
                .forEach((name, value) -> table.row(
                        shown(each.user.map(
                                user -> user.equals(DescribeQuotas.Quotas.DEFAULT) ? user : UserNames.write(user))),
                        shown(each.clientId),
                        name,
                        SettingText.withUnit(
                                name,
                                BigDecimal.valueOf(value).stripTrailingZeros().toPlainString()))));
        table.printTo(streams.out());
    }

    private static String shown(Optional<String> name) {
        return name.map(text -> text.equals(DescribeQuotas.Quotas.DEFAULT) ? QuotaTarget.OTHERS : text)
                .orElse("");
    }
}
