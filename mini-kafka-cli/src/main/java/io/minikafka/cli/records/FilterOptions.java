package io.minikafka.cli.records;

import io.minikafka.cli.failure.CliException;
import java.util.Map;
import picocli.CommandLine.Option;

/** The options that say which records {@code consume} prints. A record must pass all of them. */
final class FilterOptions {
    @Option(
            names = "--search",
            paramLabel = "TEXT",
            description =
                    "Prints only records whose key, value or headers contain this text, in upper or lower case. The broker searches, and decodes by schema first.")
    private String search;

    @Option(
            names = "--where",
            paramLabel = "CONDITION",
            description =
                    "Prints only records for which the broker finds this true, such as 'value.customer.name == \"ann\" && value.total > 100'. It may use key, value, headers, timestamp, partition and offset.")
    private String where;

    @Option(names = "--match-case", description = "Upper and lower case differ in --search and --where.")
    private boolean matchCase;

    @Option(
            names = "--skip-untestable",
            description =
                    "Passes records that are too large or too deep for --search and --where. Otherwise the command fails at the first one.")
    private boolean skipsUntestable;

    @Option(
            names = "--filter",
            paramLabel = "TEXT",
            defaultValue = "",
            description = "Prints only records whose key, value or headers contain exactly the bytes of this text.")
    private String filter;

    /** Whether the consumer gets only some of the records. */
    boolean isInBroker() {
        return search != null || where != null;
    }

    boolean isGiven() {
        return isInBroker() || !filter.isEmpty();
    }

    RecordFilter inThisProcess() {
        return new RecordFilter(filter);
    }

    void addTo(Map<String, String> consumerSettings) {
        if (matchCase && !isInBroker()) {
            throw CliException.usage("--match-case needs --search or --where", "");
        }
        if (skipsUntestable && !isInBroker()) {
            throw CliException.usage("--skip-untestable needs --search or --where", "");
        }
        if (skipsUntestable) {
            consumerSettings.put("fetch.skip.untestable", "true");
        }
        if (search != null) {
            consumerSettings.put("fetch.search", search);
        }
        if (where != null) {
            consumerSettings.put("fetch.where", where);
        }
        if (matchCase) {
            consumerSettings.put("fetch.match.case", "true");
        }
    }
}
