package io.minikafka.common.formats;

import io.minikafka.common.rpc.JsonObject;

/** What an import has to know of the registry that it reads. */
public final class OtherRegistries {
    /** The header of a response that {@link #hasDeclaredIndexes} needs. */
    public static final String POLICY_HEADER = "Content-Security-Policy";

    /** Release 8d47a080 names neither itself nor its rule for indexes, but each of its responses has this policy. */
    private static final String POLICY_OF_OLD_RELEASE =
            "default-src 'self'; script-src 'self'; style-src 'self'; img-src 'self' data:; connect-src 'self';"
                    + " object-src 'none'; base-uri 'none'; form-action 'self'; frame-ancestors 'none'";

    private OtherRegistries() {}

    /**
     * Whether the Protobuf records of a version in a REST response follow Confluent's rule for message indexes.
     *
     * @param policy the header of that response, or null
     */
    public static boolean hasDeclaredIndexes(JsonObject version, String policy) {
        return version.bool("declaredIndexes", !POLICY_OF_OLD_RELEASE.equals(policy));
    }
}
