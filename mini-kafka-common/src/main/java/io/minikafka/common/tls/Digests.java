package io.minikafka.common.tls;

import io.minikafka.common.text.UserText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;

/** Hash functions. Not for applications. */
public final class Digests {
    private Digests() {}

    /** A new instance of an algorithm that every Java has, such as SHA-256. */
    public static MessageDigest of(String algorithm) {
        try {
            return MessageDigest.getInstance(algorithm);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java has " + algorithm, e);
        }
    }

    /**
     * Tells by their contents whether files were renewed: tools may keep a file's time and length. Skips a missing file, so that
     * whoever reads it says what is wrong, and a pipe, which can be read only once.
     */
    public static List<String> ofFiles(List<Path> files) throws IOException {
        MessageDigest sha = of("SHA-256");
        List<String> digests = new ArrayList<>();
        for (Path file : files) {
            if (Files.isRegularFile(file)) {
                digests.add(Base64.getEncoder().encodeToString(sha.digest(UserText.readBytes(file))));
            }
        }
        return digests;
    }
}
