package io.minikafka.common.rpc;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.util.JsonGeneratorDelegate;
import io.minikafka.common.error.CurrentLeader;
import java.util.Optional;
import java.util.function.Function;

/**
 * Writes a response for one client. Each {@link RpcError} in it names its leader by the address that this client can reach, so
 * whoever makes an error need not know the client.
 */
public final class LeaderAddresses extends JsonGeneratorDelegate {
    private final Function<CurrentLeader, Optional<CurrentLeader>> forClient;

    private LeaderAddresses(JsonGenerator out, Function<CurrentLeader, Optional<CurrentLeader>> forClient) {
        super(out);
        this.forClient = forClient;
    }

    /** The same response with other addresses. {@code forClient} returns nothing for a leader that the client cannot reach. */
    public static Json.Writer in(Json.Writer response, Function<CurrentLeader, Optional<CurrentLeader>> forClient) {
        return out -> response.writeTo(new LeaderAddresses(out, forClient));
    }

    static Optional<CurrentLeader> of(CurrentLeader leader, JsonGenerator out) {
        return out instanceof LeaderAddresses ? ((LeaderAddresses) out).forClient.apply(leader) : Optional.of(leader);
    }
}
