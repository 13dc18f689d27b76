package io.minikafka.it.durability;

/**
 * A request. Its parameters are lenient JSON, in which {@code $name} stands for the latest field of that name in any response.
 *
 * @param name of a JSON-RPC method, or of one of Kafka's APIs
 * @param version of Kafka's API, or {@link #JSON_RPC}
 * @param awaited the request is repeated until its response has this text
 */
record Call(String name, int version, String params, String awaited) {
    private static final int JSON_RPC = -1;

    static Call rpc(String method, String params) {
        return new Call(method, JSON_RPC, params, "");
    }

    /** The parameters are the fields of Kafka's own class for the request. */
    static Call kafka(String api, int version, String params) {
        return new Call(api, version, params, "");
    }

    Call until(String text) {
        return new Call(name, version, params, text);
    }

    boolean isKafka() {
        return version != JSON_RPC;
    }
}
