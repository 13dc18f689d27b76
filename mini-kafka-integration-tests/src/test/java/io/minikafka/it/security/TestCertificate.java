package io.minikafka.it.security;

import io.minikafka.common.tls.Der;
import io.netty.util.NetUtil;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PublicKey;
import java.security.Signature;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Locale;
import java.util.stream.Stream;
import javax.security.auth.x500.X500Principal;

/** A key with its X.509 chain (RFC 5280), made without the start of a keytool process. Days count from now. */
public final class TestCertificate {
    private static final byte[] VERSION_AND_SERIAL = hex("a003020102020101");
    private static final byte[] ECDSA_WITH_SHA256 = hex("300a06082a8648ce3d040302");
    private static final byte[] IS_AUTHORITY = hex("300f0603551d130101ff040530030101ff");
    private static final byte[] ONLY_FOR_CLIENTS = hex("30130603551d25040c300a06082b06010505070302");
    private static final byte[] ONLY_FOR_SERVERS = hex("30130603551d25040c300a06082b06010505070301");
    private static final byte[] ONLY_FOR_ENCRYPTION = hex("300e0603551d0f0101ff040403020520");
    private static final byte[] ALTERNATIVE_NAMES = hex("0603551d11");
    private static final int BIT_STRING = 0x03;
    private static final int OCTET_STRING = 0x04;
    private static final int UTC_TIME = 0x17;
    private static final int DNS_NAME = 0x82;
    private static final int IP_ADDRESS = 0x87;
    private static final int EXTENSIONS = 0xa3;
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyMMddHHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

    private final byte[] subject;
    private final KeyPair keys;
    private final String own;
    private final String chain;

    /** @param issuer null for a certificate that signs itself */
    private TestCertificate(TestCertificate issuer, String name, int fromDay, int toDay, byte[]... extensions)
            throws GeneralSecurityException {
        subject = new X500Principal("CN=" + name).getEncoded();
        keys = KeyPairGenerator.getInstance("EC").generateKeyPair();
        byte[] content = Der.encode(
                Der.SEQUENCE,
                VERSION_AND_SERIAL,
                ECDSA_WITH_SHA256,
                issuer == null ? subject : issuer.subject,
                Der.encode(Der.SEQUENCE, time(fromDay), time(toDay)),
                subject,
                keys.getPublic().getEncoded(),
                Der.encode(EXTENSIONS, Der.encode(Der.SEQUENCE, extensions)));
        Signature signature = Signature.getInstance("SHA256withECDSA");
        signature.initSign((issuer == null ? keys : issuer.keys).getPrivate());
        signature.update(content);
        byte[] signed = Der.encode(
                Der.SEQUENCE, content, ECDSA_WITH_SHA256, Der.encode(BIT_STRING, new byte[1], signature.sign()));
        own = pem("CERTIFICATE", signed);
        chain = own + (issuer == null ? "" : issuer.chain);
    }

    public static TestCertificate root() throws GeneralSecurityException {
        return root("root");
    }

    public TestCertificate intermediate(int toDay) throws GeneralSecurityException {
        return new TestCertificate(this, "intermediate", -100, toDay, IS_AUTHORITY);
    }

    /** Its common name is {@code broker}. */
    public TestCertificate server(int fromDay, int toDay, String... hosts) throws GeneralSecurityException {
        return new TestCertificate(this, "broker", fromDay, toDay, names(hosts));
    }

    TestCertificate client(String host) throws GeneralSecurityException {
        return new TestCertificate(this, "client", -1, 90, names(host), ONLY_FOR_CLIENTS);
    }

    public TestCertificate client(String name, int fromDay, int toDay) throws GeneralSecurityException {
        return new TestCertificate(this, name, fromDay, toDay, ONLY_FOR_CLIENTS);
    }

    /** Its extended key usage lacks clientAuth. */
    TestCertificate onlyServer(String name) throws GeneralSecurityException {
        return new TestCertificate(this, name, -1, 90, ONLY_FOR_SERVERS);
    }

    /** Its key usage lacks digitalSignature. */
    TestCertificate notForSignatures(String host) throws GeneralSecurityException {
        return new TestCertificate(this, "broker", -1, 90, names(host), ONLY_FOR_ENCRYPTION);
    }

    static TestCertificate root(String name) throws GeneralSecurityException {
        return new TestCertificate(null, name, -100, 1000, IS_AUTHORITY);
    }

    /** As PEM, without its issuers. */
    public String certificate() {
        return own;
    }

    /** As PEM. */
    public String key() {
        return pem("PRIVATE KEY", keys.getPrivate().getEncoded());
    }

    PublicKey publicKey() {
        return keys.getPublic();
    }

    /** Writes the chain and the key into one PEM file. */
    public Path writeTo(Path file) throws IOException {
        return Files.writeString(file, chain + key());
    }

    private static byte[] names(String... hosts) {
        byte[][] names = Stream.of(hosts)
                .map(host -> NetUtil.isValidIpV4Address(host)
                        ? Der.encode(IP_ADDRESS, NetUtil.createByteArrayFromIpAddressString(host))
                        : Der.encode(DNS_NAME, host.getBytes(StandardCharsets.US_ASCII)))
                .toArray(byte[][]::new);
        return Der.encode(Der.SEQUENCE, ALTERNATIVE_NAMES, Der.encode(OCTET_STRING, Der.encode(Der.SEQUENCE, names)));
    }

    private static byte[] time(int day) {
        return Der.encode(
                UTC_TIME, TIME.format(Instant.now().plus(Duration.ofDays(day))).getBytes(StandardCharsets.US_ASCII));
    }

    private static String pem(String label, byte[] content) {
        return "-----BEGIN " + label + "-----\n" + Base64.getMimeEncoder().encodeToString(content) + "\n-----END "
                + label + "-----\n";
    }

    private static byte[] hex(String digits) {
        return HexFormat.of().parseHex(digits);
    }
}
