package io.minikafka.s3;

import io.minikafka.broker.feature.bucket.store.StoreRefusedException;
import java.io.IOException;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Names the cause if a source of credentials is configured but fails. The SDK's chain keeps only the messages of its sources. */
final class CredentialFailure {
    private static final Pattern RESPONSE = Pattern.compile("Service: (Sts|Sso|SsoOidc), Status Code: (\\d{3})");
    private static final Pattern SSO_SESSION =
            Pattern.compile("SSO token|SSO session|[Tt]oken is expired|sso[/\\\\]cache");
    private static final String LOG_IN = "run \"aws sso login\" as the broker's user";

    private CredentialFailure() {}

    static Optional<IOException> of(RuntimeException e) {
        String messages = Diagnosis.messages(e);
        Matcher response = RESPONSE.matcher(messages);
        if (response.find()) {
            return Optional.of(
                    ofResponse(response.group(1).equals("Sts"), Integer.parseInt(response.group(2)), messages));
        }
        if (messages.contains("Unable to execute HTTP request")) {
            return Optional.of(new IOException("STS or SSO, which issues the credentials, cannot be reached; check the"
                    + " network, AWS_REGION, HTTPS_PROXY and NO_PROXY"));
        }
        if (SSO_SESSION.matcher(messages).find()) {
            return Optional.of(
                    new StoreRefusedException("the SSO session of the profile is missing or has expired; " + LOG_IN));
        }
        if (messages.contains("process-based credentials")) {
            return Optional.of(new IOException(
                    "the credential_process of the profile has failed; run it as the broker's user to see why"));
        }
        return Optional.empty();
    }

    private static IOException ofResponse(boolean isSts, int status, String messages) {
        String answer = " (HTTP " + status + ")";
        if (status >= 500 || status == 429 || messages.contains("Rate exceeded")) {
            return new IOException((isSts ? "STS" : "SSO") + " cannot issue credentials now" + answer);
        }
        return new StoreRefusedException(
                isSts
                        ? "STS refuses to let the broker assume its role" + answer
                                + "; check AWS_ROLE_ARN or the profile's role_arn,"
                                + " the role's trust policy, and the web identity token or the source credentials"
                        : "SSO refuses the session or the role of the profile" + answer + "; " + LOG_IN
                                + ", and check sso_account_id and sso_role_name");
    }
}
