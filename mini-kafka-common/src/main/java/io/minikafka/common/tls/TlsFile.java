package io.minikafka.common.tls;

import io.minikafka.common.text.UserText;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.UnrecoverableKeyException;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The content of a file with keys or certificates: PEM (RFC 7468), DER, or a keystore of Java. Each exception names the file. */
final class TlsFile {
    private static final Pattern BEGIN = Pattern.compile("-----BEGIN ((?:RSA-)?[A-Z0-9 ]+)-----");

    private static final Pattern PLAIN_WORD = Pattern.compile("[\\w./:-]+");

    /** The first bytes of such a file tell its type. */
    private static final Set<String> KNOWN_TYPES = Set.of(TrustStore.PEM, "PKCS12", "JKS", "JCEKS");

    /** A sequence that begins with the version, 3. */
    private static final Pattern PKCS12 =
            Pattern.compile("\\x30(?:[\\x00-\\x80]|\\x81.|\\x82..|\\x83...)\\x02\\x01\\x03", Pattern.DOTALL);

    /** A keystore without entries has about 100 bytes, and a certificate alone has more than this. */
    private static final int MAX_EMPTY_BYTES = 200;

    private final String path; // or the name of a setting
    private final byte[] bytes;
    private final String text; // one character for each byte
    private final boolean isFile;

    /** What stands between a line with BEGIN and its line with END. */
    static final class Block {
        final String label;
        final String body;

        Block(String label, String body) {
            this.label = label;
            this.body = body;
        }

        /** @throws IllegalArgumentException if the body is no Base64 */
        byte[] decode() {
            return Base64.getMimeDecoder().decode(body);
        }
    }

    private TlsFile(String path, byte[] bytes, boolean isFile) {
        this.path = path;
        this.bytes = bytes;
        this.text = new String(bytes, StandardCharsets.ISO_8859_1);
        this.isFile = isFile;
    }

    static TlsFile read(Path path) throws IOException {
        try {
            return new TlsFile(path.toString(), UserText.readBytes(path), true);
        } catch (NoSuchFileException e) {
            throw new IOException(path + " does not exist" + UserText.backslashHint(path), e);
        }
    }

    /** The value of a setting, in place of a file. In a variable, its line breaks are often escaped as in a properties file. */
    static TlsFile inline(String setting, String value) {
        return new TlsFile(setting, value.replaceAll("\\\\[nr]", "\n").getBytes(StandardCharsets.UTF_8), false);
    }

    @Override
    public String toString() {
        return path;
    }

    /** Skips all text around the blocks. */
    List<Block> blocks() throws IOException {
        String ascii = isDer() || typeOfContent().isPresent() ? "" : UserText.decodeLeniently(path, bytes);
        List<Block> blocks = new ArrayList<>();
        Matcher begin = BEGIN.matcher(ascii);
        int end = 0;
        while (begin.find(end)) {
            String endLine = "-----END " + begin.group(1) + "-----";
            end = ascii.indexOf(endLine, begin.end());
            if (end < 0) {
                throw new IOException(path + " is cut: it lacks the line " + endLine);
            }
            blocks.add(new Block(begin.group(1), ascii.substring(begin.end(), end)));
        }
        return blocks;
    }

    /** One at least, and none twice. */
    List<X509Certificate> certificates() throws IOException {
        if (typeOfContent().isPresent()) {
            throw new IOException(path + " has no certificate in PEM" + keyAdvice());
        }
        List<Certificate> all = new ArrayList<>();
        List<Block> blocks = blocks();
        try {
            CertificateFactory factory = CertificateFactory.getInstance("X.509");
            if (isDer()) {
                all.addAll(factory.generateCertificates(new ByteArrayInputStream(bytes)));
            }
            for (Block block : blocks) {
                if (block.label.endsWith("CERTIFICATE") || block.label.equals("PKCS7")) {
                    byte[] first = Der.decode(block.decode()).encoded(); // OpenSSL may add what it trusts it for
                    all.addAll(factory.generateCertificates(new ByteArrayInputStream(first)));
                }
            }
        } catch (CertificateException | IOException | IllegalArgumentException e) {
            throw new IOException(path + " has a certificate that cannot be read: " + e.getMessage(), e);
        }
        if (all.isEmpty()) {
            boolean hasRequest = blocks.stream().anyMatch(block -> block.label.endsWith("CERTIFICATE REQUEST"));
            throw new IOException(path + " has no certificate"
                    + (hasRequest ? ", only the request for one, which an authority has to sign" : ""));
        }
        return all.stream().distinct().map(X509Certificate.class::cast).collect(Collectors.toList());
    }

    /**
     * Empty if the file is no keystore.
     *
     * @param type counts only if it is one that another provider adds to Java
     * @param password empty to read what can be read without one
     */
    Optional<KeyStore> keystore(String type, String password) throws IOException {
        Optional<String> found =
                KNOWN_TYPES.contains(type.toUpperCase(Locale.ROOT)) ? typeOfContent() : Optional.of(type);
        if (found.isEmpty()) {
            return Optional.empty();
        }
        try {
            return Optional.of(load(found.get(), password));
        } catch (IOException | GeneralSecurityException e) {
            String cause = isWrongPassword(e)
                    ? " has another password"
                    : " cannot be read as a keystore of type " + found.get() + ": " + e;
            throw new IOException(path + cause + keystoreAdvice(), e);
        }
    }

    /** Whether Java may have skipped entries, as it does with plain keys, and with certificates that keytool has not marked as trusted. */
    boolean mayHideEntries() {
        return isPkcs12() && bytes.length > MAX_EMPTY_BYTES;
    }

    /** The end of a message about a keystore. Java takes an unknown encryption, and a password outside ASCII, for a wrong password. */
    String keystoreAdvice() {
        return isPkcs12()
                ? "; Java cannot read some files of OpenSSL"
                        + converts("openssl pkcs12 -legacy -nodes -in " + shown("") + " -out " + shown(".new"))
                : "";
    }

    /** The end of a message about a key that cannot be read. */
    String conversion(Block key) throws IOException {
        String command = key.label.startsWith("OPENSSH")
                ? "cp -p " + shown("") + " " + shown(".new") + " && ssh-keygen -p -m PKCS8 -f " + shown(".new")
                : "openssl pkcs8 -topk8 -v2 aes256 -in " + shown("") + " -out " + shown(".new");
        return converts(blocks().size() == 1 ? command : command + " && cat " + shown("") + " >>" + shown(".new"));
    }

    /** The end of the message for a file without PEM. */
    String keyAdvice() {
        if (typeOfContent().isPresent()) {
            return "; it is a keystore, which belongs in ssl.keystore.location";
        }
        return isDer() ? converts("openssl pkey -inform DER -in " + shown("") + " -out " + shown(".new")) : "";
    }

    private static String converts(String command) {
        return "; this converts it: " + command;
    }

    /** The name of the file as a word of a shell command. */
    private String shown(String suffix) {
        String name = (isFile ? path : "key.pem") + suffix;
        return PLAIN_WORD.matcher(name).matches() ? name : "'" + name.replace("'", "'\\''") + "'";
    }

    private boolean isPkcs12() {
        return PKCS12.matcher(text).lookingAt();
    }

    /** The tag of a sequence is also the digit 0, with which text may begin. */
    private boolean isDer() {
        return bytes.length > 0
                && bytes[0] == Der.SEQUENCE
                && !isPkcs12()
                && !BEGIN.matcher(text).find();
    }

    private Optional<String> typeOfContent() {
        if (text.startsWith("\u00fe\u00ed\u00fe\u00ed")) {
            return Optional.of("JKS");
        }
        if (text.startsWith("\u00ce\u00ce\u00ce\u00ce")) {
            return Optional.of("JCEKS");
        }
        return isPkcs12() ? Optional.of("PKCS12") : Optional.empty();
    }

    /** To Java, an empty password and none are two things. */
    private KeyStore load(String type, String password) throws IOException, GeneralSecurityException {
        KeyStore store = KeyStore.getInstance(type);
        try {
            store.load(new ByteArrayInputStream(bytes), password.toCharArray());
        } catch (IOException e) {
            if (!password.isEmpty() || !isWrongPassword(e)) {
                throw e;
            }
            store.load(new ByteArrayInputStream(bytes), null);
        }
        return store;
    }

    private static boolean isWrongPassword(Exception e) {
        return e.getCause() instanceof UnrecoverableKeyException;
    }
}
