package io.minikafka.cli.tools;

import io.minikafka.admin.MiniKafkaAdmin;
import io.minikafka.cli.connection.ClientCommand;
import io.minikafka.cli.connection.LocalBroker;
import io.minikafka.cli.connection.PemText;
import io.minikafka.cli.connection.Reach;
import io.minikafka.cli.connection.SavedLogin;
import io.minikafka.cli.connection.SavedTokens;
import io.minikafka.cli.connection.ServerCertificate;
import io.minikafka.cli.failure.CliException;
import io.minikafka.cli.failure.ExitCode;
import io.minikafka.cli.failure.Failures;
import io.minikafka.cli.failure.ShellWord;
import io.minikafka.cli.terminal.Confirmation;
import io.minikafka.cli.users.PasswordInput;
import io.minikafka.common.acl.UserNames;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.text.UserText;
import io.minikafka.common.tls.Chains;
import io.minikafka.common.tls.TlsRefusal;
import io.minikafka.common.tls.TrustStore;
import java.io.Console;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code login}: saves what further commands need to log in at a broker. */
@Command(
        name = "login",
        description =
                "Saves a password for a broker, or tokens from an identity provider, so that later commands authenticate "
                        + "automatically. If the broker has generated its own certificate, shows it first and asks "
                        + "whether to trust it.",
        footer = "Example: mini-kafka login --user ann -b broker.example.com:9092")
public final class Login extends ClientCommand {
    @Mixin
    private Confirmation confirmation;

    @Option(
            names = "--user",
            paramLabel = "USER",
            defaultValue = "admin",
            description = "The user name. Default: ${DEFAULT-VALUE}.")
    private String user;

    @Option(
            names = "--mechanism",
            paramLabel = "NAME",
            description = "SCRAM-SHA-256 (the default), SCRAM-SHA-512 or PLAIN. Users from a listener's JAAS "
                    + "configuration need PLAIN.")
    private String mechanism;

    @Option(
            names = "--data-dir",
            paramLabel = "DIR",
            description = "The data directory of the broker, if it runs on this machine. The generated password of "
                    + "admin and the broker's certificate are read from there.")
    private Path dataDir;

    @Option(
            names = "--ca-file",
            paramLabel = "FILE",
            description = "The certificate of the authority that signs the broker's certificate. The login then "
                    + "stays valid when the broker's certificate is renewed.")
    private Path caFile;

    @Option(names = "--forget", description = "Deletes the saved login for the broker.")
    private boolean forget;

    @Mixin
    private DeviceFlow deviceFlow;

    @Spec
    private CommandSpec command;

    @Override
    public Integer call() throws IOException, GeneralSecurityException, InterruptedException {
        boolean hasIssuer = deviceFlow.isChosen(command.commandLine().getParseResult());
        user = UserNames.read(user);
        SavedLogin saved = SavedLogin.of(common.bootstrap());
        if (!forget && !common.context().settings().isEmpty()) {
            throw CliException.usage(
                    "the context " + common.context().name() + " has settings of its own, which override a saved login",
                    "mini-kafka context add replaces them; --bootstrap-server " + common.bootstrap()
                            + " saves a login for the address");
        }
        if (confirmation.isDryRun()) {
            streams.note("The login for " + common.bootstrap() + " would be "
                    + (forget ? "deleted" : "checked and saved") + "; nothing was changed");
            return ExitCode.OK;
        }
        if (forget) {
            saved.forget();
            streams.note("No login is saved for " + common.bootstrap() + " any more");
            return ExitCode.OK;
        }
        InetSocketAddress broker = Reach.require(common);
        Optional<ErrorCode> refusal = LocalBroker.refusal(broker);
        if (refusal.isEmpty()) {
            throw CliException.failed("the broker at " + common.bootstrap() + " needs no login", "");
        }
        Optional<String> firstPassword = hasIssuer ? Optional.empty() : firstPassword();
        Map<String, String> settings = new HashMap<>();
        Optional<String> trusted = Optional.empty();
        if (caFile != null) {
            trusted = Optional.of(authority("--ca-file", caFile));
        } else if (refusal.get() != ErrorCode.ILLEGAL_SASL_STATE) {
            trusted = shownCertificate(broker, settings);
        }
        if (caFile != null || refusal.get() != ErrorCode.ILLEGAL_SASL_STATE) {
            settings.put("security.protocol", "SASL_SSL");
        }
        String who = "as " + user;
        if (hasIssuer) {
            who = "with the token of " + addTokens(saved, settings, trusted);
        } else {
            addPassword(firstPassword.isPresent() ? firstPassword.get() : password(), settings, trusted);
        }
        if (trusted.isPresent()) {
            saved.saveCertificate(trusted.get());
            settings.put("ssl.truststore.location", saved.certificate().toString());
        }
        saved.save(settings);
        streams.note("Commands for " + common.bootstrap() + " now log in " + who);
        return ExitCode.OK;
    }

    private void addPassword(String password, Map<String, String> settings, Optional<String> trusted) {
        settings.putAll(Map.of("user", user, "password", password));
        String advice = "; a user of a listener's JAAS line or file needs --mechanism PLAIN";
        if (mechanism != null) {
            settings.put("sasl.mechanism", mechanism);
            advice = "";
        }
        if (dataDir != null) {
            advice += "; --data-dir gives the first password of admin, which a listener's JAAS line or a later"
                    + " change overrides: leave out --data-dir to type the password";
        }
        check(settings, trusted, advice);
    }

    /** Returns their owner. */
    private String addTokens(SavedLogin saved, Map<String, String> settings, Optional<String> trusted)
            throws IOException, GeneralSecurityException, InterruptedException {
        String arguments = " --bootstrap-server " + ShellWord.of(common.bootstrap())
                + (caFile == null
                        ? ""
                        : " --ca-file " + ShellWord.of(caFile.toAbsolutePath().toString()));
        SavedTokens.Grant grant;
        try {
            grant = deviceFlow.run(streams, arguments);
        } catch (BrokerException e) { // of the provider, so the hints about brokers do not apply
            throw new CliException(ExitCode.FAILED, e.getMessage(), "", e);
        }
        saved.withDraft(SavedTokens.tokenIn(grant.answer()), file -> {
            settings.putAll(SavedTokens.settingsOf(file));
            check(
                    settings,
                    trusted,
                    "; the broker's log has the details. A token's claims depend on the provider's mappers for the client, on --scope (often 'openid profile groups') and on --audience");
        });
        saved.tokens().save(grant);
        settings.putAll(saved.tokens().settings());
        return DeviceFlow.ownerOf(SavedTokens.tokenIn(grant.answer()));
    }

    static String authority(String option, Path file) throws GeneralSecurityException {
        try {
            return PemText.ofTruststore(file, TrustStore.PEM, "");
        } catch (IOException e) {
            throw CliException.usage(option + ": " + e.getMessage(), "name the authority's certificate in PEM or DER");
        }
    }

    /** The certificate that the broker shows, once it is confirmed. Empty if Java knows who has signed it. */
    private Optional<String> shownCertificate(InetSocketAddress broker, Map<String, String> settings)
            throws IOException, GeneralSecurityException {
        ServerCertificate shown = ServerCertificate.of(broker);
        if (shown.isKnown()) {
            return Optional.empty();
        }
        if (dataDir == null || !LocalBroker.hasData(broker, dataDir)) {
            confirm(shown);
        }
        if (shown.isOfOneBroker()) { // it is this very certificate, whatever its names
            settings.put("ssl.endpoint.identification.algorithm", "");
        }
        return Optional.of(shown.pem());
    }

    private void confirm(ServerCertificate certificate) throws GeneralSecurityException {
        boolean isOfOneBroker = certificate.isOfOneBroker();
        streams.err()
                .println("SHA-256 of " + (isOfOneBroker ? "its certificate: " : "the certificate of its cluster: ")
                        + certificate.fingerprint());
        if (!Chains.isSelfSigned(certificate.certificate())) {
            String issuer = certificate.certificate().getIssuerX500Principal().getName();
            streams.note("The login ends when this certificate is replaced. To avoid that, give the certificate of \""
                    + issuer + "\" with --ca-file FILE");
        }
        confirmation.ask(streams, "Is that the certificate of your " + (isOfOneBroker ? "broker?" : "cluster?"));
    }

    @SuppressWarnings("SystemConsoleNull") // it is null if the output is redirected
    private String password() throws IOException {
        Console console = System.console();
        if (streams.terminals().in() && console != null) {
            char[] typed = console.readPassword("Password of %s: ", user);
            if (typed == null) {
                throw CliException.usage("no password was typed", "type it, or pass it on standard input");
            }
            return new String(typed);
        }
        return PasswordInput.fromInput(streams, "login");
    }

    /** What the broker has made for admin; empty without its folder. */
    private Optional<String> firstPassword() throws IOException {
        if (dataDir == null) {
            return Optional.empty();
        }
        Path file = LocalBroker.password(dataDir);
        if (!Files.isReadable(file)) {
            throw CliException.usage(
                    "--data-dir: there is no file " + file + " that this user can read",
                    "the ready line of the broker names it, and only one broker of a cluster has it; without --data-dir, the password can be typed");
        }
        return Optional.of(UserText.read(file).strip());
    }

    private void check(Map<String, String> settings, Optional<String> trusted, String aboutCredentials) {
        Map<String, String> all = new HashMap<>(settings);
        trusted.ifPresent(pem -> all.put("ssl.truststore.certificates", pem));
        all.put("bootstrap.servers", common.bootstrap());
        all.put("request.timeout.ms", Long.toString(common.timeoutMs()));
        all.put("default.api.timeout.ms", Long.toString(common.timeoutMs()));
        try (MiniKafkaAdmin admin = new MiniKafkaAdmin(all)) {
            admin.rpc("apiVersions", "{}").join();
        } catch (CompletionException e) {
            CliException refusal = Failures.of(e);
            String advice = aboutCredentials;
            if (TlsRefusal.isByServer(refusal)) {
                advice = "; login saves no client certificate, but mini-kafka context add --command-config FILE does";
            } else if (caFile != null && Failures.isAboutTls(refusal)) {
                advice = "; check that --ca-file has the authority of this broker";
            }
            throw refusal.withNext("nothing was saved" + advice);
        }
    }
}
