package io.minikafka.common.tls;

import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.X509Certificate;
import java.security.interfaces.RSAKey;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** A private key with its certificate chain. Immutable. Not for applications. */
public final class OwnKey {
    public final PrivateKey key;

    /** The certificate of the key, then the one that has signed it, and so on. */
    public final List<X509Certificate> chain;

    /** Why no handshake can succeed with it. A client may still connect to brokers that ask for no certificate. */
    public final Optional<String> defect;

    OwnKey(PrivateKey key, List<X509Certificate> chain, Optional<String> defect) {
        this.key = key;
        this.chain = chain;
        this.defect = defect;
    }

    public X509Certificate certificate() {
        return chain.get(0);
    }

    /** Why a peer would reject it, whatever the peer trusts. */
    public Optional<String> problem(CertificateUse use, Instant now) {
        return defect.or(() -> use.problem(chain, now));
    }

    /** Empty if the key belongs to the certificate, and Java can sign with it. */
    static Optional<String> defect(PrivateKey key, X509Certificate certificate) {
        try {
            return belongs(key, certificate.getPublicKey())
                    ? Optional.empty()
                    : Optional.of("the key does not belong to " + CertificateUse.name(certificate));
        } catch (GeneralSecurityException | RuntimeException e) { // providers throw both for unknown curves
            return Optional.of("Java cannot sign with this " + key.getAlgorithm() + " key (" + e.getMessage()
                    + "); allowed: RSA, RSA-PSS, the curves P-256, P-384 and P-521, Ed25519 and Ed448");
        }
    }

    /** Compares keys, not the certificate: Java would refuse that of an authority for its key usage. */
    private static boolean belongs(PrivateKey key, PublicKey publicKey) throws GeneralSecurityException {
        String algorithm = key.getAlgorithm();
        if (!algorithm.equals(publicKey.getAlgorithm())) {
            return false;
        }
        if (key instanceof RSAKey && publicKey instanceof RSAKey) {
            return ((RSAKey) key).getModulus().equals(((RSAKey) publicKey).getModulus());
        }
        Signature signature = Signature.getInstance(
                algorithm.startsWith("Ed") ? algorithm : "SHA256with" + algorithm.replace("EC", "ECDSA"));
        signature.initSign(key);
        signature.update(new byte[32]);
        byte[] signed = signature.sign();
        try {
            signature.initVerify(publicKey);
            signature.update(new byte[32]);
            return signature.verify(signed);
        } catch (GeneralSecurityException e) { // such as for a key on another curve
            return false;
        }
    }
}
