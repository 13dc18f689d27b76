package io.minikafka.it.security;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A provider's row in the manual's table, with {@code mini-kafka} as the audience. */
record ProviderRow(
        String userClaims, String groupsClaim, String consoleScope, String login, String application, String clients) {
    static ProviderRow of(String provider) throws IOException {
        String row = Files.readAllLines(Path.of("../docs/operate/identity-provider.md")).stream()
                .filter(line -> line.startsWith("| " + provider + " |"))
                .findFirst()
                .orElseThrow();
        List<String> cells = Stream.of(row.replace("AUDIENCE", "mini-kafka").split("\\|", -1))
                .map(cell -> cell.contains("`") ? cell.split("`", -1)[1] : "")
                .toList();
        return new ProviderRow(cells.get(2), cells.get(3), cells.get(4), cells.get(5), cells.get(6), cells.get(7));
    }

    List<String> brokerSettings() {
        return List.of(
                clients.isEmpty()
                        ? "sasl.oauthbearer.expected.audience=mini-kafka"
                        : "sasl.oauthbearer." + clients + "=commands,billing",
                "sasl.oauthbearer.sub.claim.name=" + userClaims,
                "sasl.oauthbearer.groups.claim.name=" + groupsClaim,
                "console.oidc.scope=" + consoleScope);
    }

    /** As a shell splits them. */
    List<String> loginOptions() {
        return Pattern.compile("'[^']*'|\\S+")
                .matcher(login)
                .results()
                .map(word -> word.group().replace("'", ""))
                .toList();
    }
}
