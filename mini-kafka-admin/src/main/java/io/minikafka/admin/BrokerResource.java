package io.minikafka.admin;

import io.minikafka.common.api.DescribeConfigs.View;
import java.util.OptionalInt;

/** What has configs besides topics: all brokers, one broker, or the loggers of one. Immutable. */
public final class BrokerResource {
    /** The settings that can be changed for all brokers. What is set for one broker goes over them. */
    public static final BrokerResource ALL = new BrokerResource(OptionalInt.empty(), View.ALL_BROKERS);

    final OptionalInt id;
    final View view;

    private BrokerResource(OptionalInt id, View view) {
        if (id.orElse(0) < 0) {
            throw new IllegalArgumentException("the broker id is " + id.getAsInt() + "; allowed: 0 or more");
        }
        this.id = id;
        this.view = view;
    }

    /** The settings of one broker. */
    public static BrokerResource of(int brokerId) {
        return new BrokerResource(OptionalInt.of(brokerId), View.SETTINGS);
    }

    /** The loggers of one broker. Their values are levels, such as DEBUG, and last until the broker stops. */
    public static BrokerResource loggersOf(int brokerId) {
        return new BrokerResource(OptionalInt.of(brokerId), View.LOGGERS);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof BrokerResource
                && id.equals(((BrokerResource) other).id)
                && view == ((BrokerResource) other).view;
    }

    @Override
    public int hashCode() {
        return 31 * id.hashCode() + view.hashCode();
    }

    @Override
    public String toString() {
        return id.isEmpty()
                ? "all brokers"
                : (view == View.LOGGERS ? "the loggers of broker " : "broker ") + id.getAsInt();
    }
}
