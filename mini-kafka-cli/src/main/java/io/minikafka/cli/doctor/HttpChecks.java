package io.minikafka.cli.doctor;

import io.minikafka.cli.connection.CommonOptions;
import io.minikafka.cli.connection.ReadinessPage;
import io.minikafka.cli.terminal.Amount;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.HttpsURLConnection;

/** Checks the readiness of the broker at {@code /health/ready}, and its clock by the date of the answer. */
final class HttpChecks {
    /** The date has only seconds, and the answer takes time. */
    private static final long CLOCK_TOLERANCE_MS = 5_000;

    /** Programs such as certbot renew certificates earlier. */
    private static final long SHORTEST_VALID_DAYS = 14;

    private static final String RENEW = "renew it: the broker finds the new files by itself";

    private final CommonOptions common;

    HttpChecks(CommonOptions common) {
        this.common = common;
    }

    List<Finding> findings() {
        List<Finding> findings = new ArrayList<>();
        try {
            HttpURLConnection http = new ReadinessPage(common).open();
            Optional<String> problems = ReadinessPage.problems(http);
            if (http instanceof HttpsURLConnection https) {
                X509Certificate certificate = (X509Certificate) https.getServerCertificates()[0];
                findings.add(certificate(certificate.getNotAfter().toInstant(), Instant.now()));
            }
            findings.add(readiness(problems));
            if (http.getDate() > 0) {
                findings.add(clock(http.getDate(), System.currentTimeMillis()));
            }
        } catch (IOException | GeneralSecurityException e) {
            findings.add(Finding.warn(
                    "readiness",
                    "the broker does not answer HTTP requests: " + e.getMessage(),
                    "see the broker's log; other tools that use /health/ready get no answer either"));
        }
        return findings;
    }

    private static Finding readiness(Optional<String> problems) {
        return problems.map(text -> Finding.fail(
                        "readiness",
                        "the broker is not ready: " + text,
                        "wait if the broker has just started; otherwise its log says what to do"))
                .orElseGet(() -> Finding.ok("readiness", "the broker is ready for clients"));
    }

    static Finding certificate(Instant validUntil, Instant now) {
        if (validUntil.isBefore(now)) {
            return Finding.fail("certificate", "the broker's certificate has expired: " + validUntil, RENEW);
        }
        long days = Duration.between(now, validUntil).toDays();
        String found = "the broker's certificate is valid for " + Amount.count(days, "more day");
        return days >= SHORTEST_VALID_DAYS
                ? Finding.ok("certificate", found)
                : Finding.warn("certificate", found, RENEW);
    }

    static Finding clock(long brokersMs, long ownMs) {
        long differenceMs = Math.abs(brokersMs - ownMs);
        String found = "the clocks of the broker and this machine differ by "
                + (differenceMs <= 1_000 ? "less than a second" : Amount.time(differenceMs));
        return differenceMs <= CLOCK_TOLERANCE_MS
                ? Finding.ok("clock", found)
                : Finding.warn(
                        "clock",
                        found,
                        "synchronize both with NTP: retention and search use the timestamps of producers");
    }
}
