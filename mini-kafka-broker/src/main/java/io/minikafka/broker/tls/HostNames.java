package io.minikafka.broker.tls;

import io.minikafka.common.config.ConfigException;
import io.minikafka.common.tls.Der;
import io.netty.util.NetUtil;
import java.io.IOException;
import java.net.IDN;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The host names and addresses in a certificate: its subject alternative names (RFC 5280, 4.2.1.6). */
final class HostNames {
    private static final Logger LOG = LoggerFactory.getLogger(HostNames.class);
    private static final String EXTENSION = "2.5.29.17";
    private static final int DNS_NAME = 2;
    private static final int IP_ADDRESS = 7;
    private static final int CONTEXT_TAG = 0x80;
    private static final Pattern NAME = Pattern.compile("[a-z0-9_.-]{1,253}");
    private static final Pattern COMMON_NAME = Pattern.compile("(?:^|[,+])CN=([\\w*.-]+)(?:$|[,+])");

    private HostNames() {}

    /**
     * Spells each host in the one way in which names are compared.
     *
     * @throws ConfigException if one cannot be in a certificate
     */
    static Set<String> of(Collection<String> hosts) {
        Set<String> names = new TreeSet<>();
        for (String host : hosts) {
            String name = canonical(host);
            if (!isValid(name)) {
                throw new ConfigException(
                        "tls=auto cannot make a certificate for the host \"" + host
                                + "\"; allowed in host, host.aliases and advertised.host: an IP address, or up to 253 letters, digits, '.', '-' and '_'");
            }
            names.add(name);
        }
        return names;
    }

    /** All that clients on this machine and in its network may call it. */
    static Set<String> ofThisMachine() throws IOException {
        Set<String> names = new TreeSet<>(Set.of("localhost"));
        try {
            names.add(canonical(InetAddress.getLocalHost().getHostName()));
        } catch (UnknownHostException e) {
            LOG.debug("A made certificate lacks the name of this machine, which does not resolve: {}", e.getMessage());
        }
        for (NetworkInterface each : Collections.list(NetworkInterface.getNetworkInterfaces())) {
            each.inetAddresses()
                    .filter(address -> !address.isLinkLocalAddress())
                    .forEach(address -> names.add(canonical(address.getHostAddress())));
        }
        names.removeIf(name -> !isValid(name));
        return names;
    }

    static Set<String> in(X509Certificate certificate) throws CertificateParsingException {
        Set<String> names = new TreeSet<>();
        Collection<List<?>> all = certificate.getSubjectAlternativeNames();
        if (all != null) {
            all.forEach(name -> names.add(canonical(name.get(1).toString())));
        }
        return names;
    }

    /** The hosts that clients accept, perhaps with wildcards. The common name counts if there is no DNS name (RFC 6125, 6.4.4). */
    static Set<String> servedBy(X509Certificate certificate) throws CertificateParsingException {
        Collection<List<?>> all = Objects.requireNonNullElse(certificate.getSubjectAlternativeNames(), List.of());
        Set<String> names = new TreeSet<>();
        all.stream()
                .filter(name -> name.get(0).equals(DNS_NAME) || name.get(0).equals(IP_ADDRESS))
                .forEach(name -> names.add(canonical(name.get(1).toString())));
        Matcher common =
                COMMON_NAME.matcher(certificate.getSubjectX500Principal().getName());
        if (all.stream().noneMatch(name -> name.get(0).equals(DNS_NAME)) && common.find()) {
            names.add(canonical(common.group(1)));
        }
        return names;
    }

    /** Whether one of the names is this host, or has a wildcard in place of its first label. */
    static boolean cover(Set<String> names, String host) {
        String name = canonical(host);
        return names.contains(name) || names.contains(name.replaceFirst("^[^.]+\\.", "*."));
    }

    /** The value of keytool's {@code -ext}. It is in hex, because keytool's {@code SAN=} refuses names such as {@code kafka_1}. */
    static String extension(Set<String> names) {
        byte[][] encoded = names.stream().map(HostNames::encode).toArray(byte[][]::new);
        return EXTENSION + "=" + HexFormat.of().formatHex(Der.encode(Der.SEQUENCE, encoded));
    }

    private static byte[] encode(String name) {
        byte[] address = NetUtil.createByteArrayFromIpAddressString(name);
        return address == null
                ? Der.encode(CONTEXT_TAG | DNS_NAME, name.getBytes(StandardCharsets.US_ASCII))
                : Der.encode(CONTEXT_TAG | IP_ADDRESS, address);
    }

    /** An address loses its brackets and its scope, a name its capitals and the dot at its end. */
    private static String canonical(String host) {
        byte[] address = NetUtil.createByteArrayFromIpAddressString(host);
        if (address != null) {
            return NetUtil.bytesToIpAddress(address);
        }
        try {
            return IDN.toASCII(host).toLowerCase(Locale.ROOT).replaceFirst("\\.$", "");
        } catch (IllegalArgumentException e) {
            return "";
        }
    }

    private static boolean isValid(String name) {
        return NAME.matcher(name).matches() || NetUtil.isValidIpV6Address(name);
    }
}
