package io.minikafka.common.rpc;

import java.security.Security;

/**
 * Java keeps the address of a name for 30 s, and that a name is unknown for 10 s. A broker that starts again at another address
 * would be out of reach for so long. The cache belongs to the process, so only programs change it, and the client jars do not.
 */
public final class NameCache {
    private static final String SECONDS = "1";
    private static final String NEGATIVE = "networkaddress.cache.negative.ttl";
    private static final String NEGATIVE_DEFAULT = "10";

    private NameCache() {}

    /** Has Java keep both for a second, unless the operator has set other times. Works only before the first lookup. */
    public static void shorten() {
        System.getProperties().putIfAbsent("sun.net.inetaddr.ttl", SECONDS); // networkaddress.cache.ttl goes first
        if (NEGATIVE_DEFAULT.equals(Security.getProperty(NEGATIVE))) {
            Security.setProperty(NEGATIVE, System.getProperty("sun.net.inetaddr.negative.ttl", SECONDS));
        }
    }
}
