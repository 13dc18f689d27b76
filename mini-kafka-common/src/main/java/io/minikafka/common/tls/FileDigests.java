package io.minikafka.common.tls;

import io.minikafka.common.text.UserText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;

/** Tells by their contents whether files were renewed: tools may keep a file's time and length. Not for applications. */
public final class FileDigests {
    private FileDigests() {}

    /** Skips a missing file, so that whoever reads it says what is wrong, and a pipe, which can be read only once. */
    public static List<String> of(List<Path> files) throws IOException, GeneralSecurityException {
        MessageDigest sha = MessageDigest.getInstance("SHA-256");
        List<String> digests = new ArrayList<>();
        for (Path file : files) {
            if (Files.isRegularFile(file)) {
                digests.add(Base64.getEncoder().encodeToString(sha.digest(UserText.readBytes(file))));
            }
        }
        return digests;
    }
}
