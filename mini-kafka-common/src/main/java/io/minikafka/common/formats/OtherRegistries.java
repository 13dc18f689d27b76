package io.minikafka.common.formats;

import io.minikafka.common.rpc.JsonObject;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What an import has to know of the registry that it reads. */
public final class OtherRegistries {
    /** The header of a response that {@link #hasDeclaredIndexes} needs. */
    public static final String POLICY_HEADER = "Content-Security-Policy";

    /** Only Mini Kafka has this route. Its field {@code subjects} names all that have settings, also those without a version. */
    public static final String CONFIGURED_SUBJECTS = "/schemas/configured-subjects";

    /** Release 8d47a080 names neither itself nor its rule for indexes, but each of its responses has this policy. */
    private static final String POLICY_OF_OLD_RELEASE =
            "default-src 'self'; script-src 'self'; style-src 'self'; img-src 'self' data:; connect-src 'self';"
                    + " object-src 'none'; base-uri 'none'; form-action 'self'; frame-ancestors 'none'";

    private OtherRegistries() {}

    /** Whether a registry lacks or hides what it was asked for on a guess. With another status, a later request may succeed. */
    public static boolean declines(int status) {
        return (status / 100 == 4 && status != 408 && status != 429) || status == 501;
    }

    /** The subjects whose settings are worth asking for if a registry does not have {@link #CONFIGURED_SUBJECTS}. */
    public static List<String> subjectsOf(Collection<String> topics) {
        return topics.stream()
                .flatMap(topic -> Stream.of(topic + "-key", topic + "-value"))
                .sorted()
                .collect(Collectors.toList());
    }

    /**
     * Whether the Protobuf records of a version in a REST response follow Confluent's rule for message indexes.
     *
     * @param policy the header of that response, or null
     */
    public static boolean hasDeclaredIndexes(JsonObject version, String policy) {
        return version.bool("declaredIndexes", !POLICY_OF_OLD_RELEASE.equals(policy));
    }
}
