package io.minikafka.broker.security;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.security.SecurityConfig.Authorization;
import io.minikafka.common.config.Secret;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.sasl.ScramClient;
import io.minikafka.common.sasl.ScramMechanism;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.util.concurrent.DefaultEventExecutor;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
final class LoginsTest {
    private static final String HOST = "192.0.2.1";
    private static final UserImage ANN = user("ann", "annsPassword");

    private final EmbeddedChannel worker = new EmbeddedChannel(); // runs tasks when told to, and has its own time
    private SecurityImage image = image(ANN);
    private long nowMs = 1_000;
    private final Logins logins = new Logins(
            () -> image,
            Authorizer.OFF,
            new OutsideNames(Set.of(), Authorization.ACL, List.of()),
            new Audit(() -> Instant.ofEpochMilli(nowMs), System::nanoTime),
            worker.eventLoop(),
            () -> Instant.ofEpochMilli(nowMs),
            () -> TimeUnit.MILLISECONDS.toNanos(nowMs));

    LoginsTest() {
        worker.freezeTime();
    }

    private static ScramClient client(ScramMechanism mechanism, String user, String password) {
        return new ScramClient(
                mechanism, user, (salt, iterations) -> mechanism.saltedPassword(password, salt, iterations), "nonce");
    }

    @AfterEach
    void close() {
        worker.finishAndReleaseAll();
    }

    private static UserImage user(String name, String password) {
        return new UserImage(name, false, 1, ScramCredential.ofPassword(password, new Random(1)));
    }

    private static SecurityImage image(UserImage... users) {
        Map<String, UserImage> byName = new HashMap<>();
        List.of(users).forEach(user -> byName.put(user.name(), user));
        TokenImage token = new TokenImage("t1", "ann", TokenImage.hash("annsToken"), 0, 5_000);
        return new SecurityImage("aGVsbG8=", byName, Map.of("t1", token), Set.of(), Map.of());
    }

    private void pass(long ms) {
        worker.runPendingTasks();
        nowMs += ms;
        worker.advanceTimeBy(ms, TimeUnit.MILLISECONDS);
        worker.runPendingTasks();
    }

    /** The principal, or the number of the error. */
    private static Object outcome(CompletableFuture<Login> login) {
        assertThat(login).as("an answered login").isDone();
        return login.handle((done, failure) -> failure == null
                        ? done.access().principal()
                        : BrokerException.of(failure).code())
                .join();
    }

    @Test
    void aRightPasswordIsCheckedOnTheWorkerAndRememberedForFiveMinutes() {
        CompletableFuture<Login> first = logins.withPassword(SaslConfig.DEFAULT, "ann", "annsPassword", HOST);
        assertThat(first).isNotDone();
        pass(0);
        assertThat(outcome(first)).isEqualTo("User:ann");

        assertThat(outcome(logins.withPassword(SaslConfig.DEFAULT, "ann", "annsPassword", HOST)))
                .isEqualTo("User:ann");
        pass(TimeUnit.MINUTES.toMillis(5));
        assertThat(logins.withPassword(SaslConfig.DEFAULT, "ann", "annsPassword", HOST))
                .isNotDone();
    }

    /** Or an address that is slowed down could guess as often as it likes, and see at once which guess is right. */
    @Test
    void aPasswordIsRememberedOnlyForTheAddressThatHadIt() {
        logins.withPassword(SaslConfig.DEFAULT, "ann", "annsPassword", HOST);
        pass(0);

        assertThat(logins.withPassword(SaslConfig.DEFAULT, "ann", "annsPassword", "192.0.2.2"))
                .isNotDone();
    }

    @Test
    void aNewPasswordEndsTheOldOneAtOnce() {
        logins.withPassword(SaslConfig.DEFAULT, "ann", "annsPassword", HOST);
        pass(0);
        image = image(user("ann", "another"));

        CompletableFuture<Login> old = logins.withPassword(SaslConfig.DEFAULT, "ann", "annsPassword", HOST);

        pass(100);
        assertThat(outcome(old)).isEqualTo(ErrorCode.SASL_AUTHENTICATION_FAILED);
    }

    @ParameterizedTest
    @ValueSource(strings = {"ann", "nobody", ""})
    void aWrongPasswordIsAnsweredLateAndLikeAnUnknownUser(String user) {
        CompletableFuture<Login> login = logins.withPassword(SaslConfig.DEFAULT, user, "wrong", HOST);

        pass(99);
        assertThat(login).isNotDone();
        pass(1);
        assertThat(login)
                .failsWithin(1, TimeUnit.MILLISECONDS)
                .withThrowableOfType(Exception.class)
                .withMessageContaining(Passwords.wrong().getMessage());
    }

    @Test
    void aTokenWorksForItsUserUntilItExpires() {
        assertThat(outcome(logins.withToken(SaslConfig.DEFAULT, "annsToken", HOST)))
                .isEqualTo("User:ann");
        assertThat(outcome(logins.withPassword(SaslConfig.DEFAULT, "ann", "annsToken", HOST)))
                .isEqualTo("User:ann");
        CompletableFuture<Login> forAnother = logins.withPassword(SaslConfig.DEFAULT, "ben", "annsToken", HOST);
        pass(5_000);
        CompletableFuture<Login> expired = logins.withToken(SaslConfig.DEFAULT, "annsToken", HOST);
        pass(100);

        assertThat(outcome(forAnother)).isEqualTo(ErrorCode.SASL_AUTHENTICATION_FAILED);
        assertThat(outcome(expired)).isEqualTo(ErrorCode.SASL_AUTHENTICATION_FAILED);
    }

    @Test
    void aCookieCountsForTwelveHoursAtEveryBrokerWithTheKey() {
        String cookie = cookie("ann", "annsPassword");

        assertThat(logins.withCookie(SaslConfig.DEFAULT, cookie, HOST)
                        .orElseThrow()
                        .access()
                        .principal())
                .isEqualTo("User:ann");
        pass(TimeUnit.HOURS.toMillis(12) - 1);
        assertThat(logins.withCookie(SaslConfig.DEFAULT, cookie, HOST)).isPresent();
        pass(1);
        assertThat(logins.withCookie(SaslConfig.DEFAULT, cookie, HOST)).isEmpty();
    }

    private String cookie(String user, String password) {
        CompletableFuture<String> cookie = logins.newCookie(SaslConfig.DEFAULT, user, password, HOST);
        pass(0);
        return cookie.join();
    }

    @Test
    void aCookieEndsWithThePasswordAndTheUser() {
        String cookie = cookie("ann", "annsPassword");
        Login login = logins.withCookie(SaslConfig.DEFAULT, cookie, HOST).orElseThrow();
        assertThat(logins.isValid(login)).isTrue();

        image = image(new UserImage("ann", false, 2, ANN.credentials()));
        assertThat(logins.withCookie(SaslConfig.DEFAULT, cookie, HOST)).isEmpty();
        assertThat(logins.isValid(login)).isFalse();
        image = image();
        assertThat(logins.withCookie(SaslConfig.DEFAULT, cookie, HOST)).isEmpty();
    }

    @Test
    void aCookieThatSomebodyHasChangedDoesNotCount() {
        String cookie = cookie("ann", "annsPassword");

        for (int i = 0; i < cookie.length(); i++) {
            String changed = cookie.substring(0, i) + (cookie.charAt(i) == 'A' ? 'B' : 'A') + cookie.substring(i + 1);
            assertThat(logins.withCookie(SaslConfig.DEFAULT, changed, HOST))
                    .as(changed)
                    .isEmpty();
            assertThat(logins.withCookie(SaslConfig.DEFAULT, cookie.substring(0, i), HOST))
                    .isEmpty();
        }
    }

    private static SaslConfig listener(String name, String annsPassword, String... mechanisms) {
        return new SaslConfig(
                name,
                List.of(mechanisms),
                Map.of("ann", new Secret(annsPassword)),
                Map.of(),
                Map.of(),
                Optional.empty(),
                Optional.empty());
    }

    private Object annsLogin(SaslConfig sasl, String password) {
        CompletableFuture<Login> login = logins.withPassword(sasl, "ann", password, HOST);
        pass(10_000);
        pass(100);
        return outcome(login);
    }

    @Test
    void aUserOfAListenerHidesTheStoredOneIfAnEnabledMechanismAdmitsThem() {
        assertThat(annsLogin(listener("A", "own"), "own")).isEqualTo("User:ann");
        assertThat(annsLogin(listener("A", "own"), "annsPassword")).isEqualTo(ErrorCode.SASL_AUTHENTICATION_FAILED);
        assertThat(annsLogin(listener("B", "other"), "own")).isEqualTo(ErrorCode.SASL_AUTHENTICATION_FAILED);

        SaslConfig withoutPlain = listener("C", "own", "SCRAM-SHA-256");
        assertThat(annsLogin(withoutPlain, "own")).isEqualTo(ErrorCode.SASL_AUTHENTICATION_FAILED);
        assertThat(annsLogin(withoutPlain, "annsPassword")).isEqualTo("User:ann");
    }

    @Test
    void guessesOfAListenersPasswordSlowDownAllButARememberedLogin() {
        SaslConfig sasl = listener("A", "own");
        annsLogin(sasl, "own");
        for (int i = 0; i < 20; i++) {
            logins.withPassword(sasl, "ann", "guess" + i, HOST);
            logins.newCookie(sasl, "ann", "guess" + i, "192.0.2.2");
        }
        CompletableFuture<Login> ofGuesser = logins.withPassword(sasl, "ann", "own", "192.0.2.2");
        pass(0);

        assertThat(ofGuesser).isNotCompleted();
        assertThat(outcome(logins.withPassword(sasl, "ann", "own", HOST))).isEqualTo("User:ann");
    }

    @Test
    void theCookieOfAListenersUserIsValidOnlyThereAndWithThatPassword() {
        CompletableFuture<String> made = logins.newCookie(listener("A", "own"), "ann", "own", HOST);
        pass(0);
        String cookie = made.join();

        assertThat(logins.withCookie(listener("A", "own"), cookie, HOST).filter(logins::isValid))
                .isPresent();
        assertThat(logins.withCookie(listener("B", "own"), cookie, HOST)).isEmpty();
        assertThat(logins.withCookie(listener("A", "new"), cookie, HOST)).isEmpty();
        assertThat(logins.withCookie(SaslConfig.DEFAULT, cookie, HOST)).isEmpty();
        assertThat(logins.withCookie(SaslConfig.DEFAULT, cookie.replace(".-1.", ".1."), HOST))
                .isEmpty();
    }

    @Test
    void manyLoginsAtOnceOfOneAddressAreRefusedWithARetriableErrorAndDelayNobodyElse() {
        for (int i = 0; i < LoginAttempts.MAX_WAITING; i++) {
            logins.withToken(SaslConfig.DEFAULT, "wrong", HOST);
        }

        assertThat(outcome(logins.withPassword(SaslConfig.DEFAULT, "ann", "annsPassword", HOST)))
                .isEqualTo(ErrorCode.COORDINATOR_NOT_AVAILABLE);
        CompletableFuture<Login> elsewhere =
                logins.withPassword(SaslConfig.DEFAULT, "ann", "annsPassword", "192.0.2.2");
        pass(0);
        assertThat(outcome(elsewhere)).isEqualTo("User:ann");
    }

    /** Otherwise its client would wait for ever. */
    @Test
    void aLoginFailsWithTheEndOfTheWorker() {
        DefaultEventExecutor ending = new DefaultEventExecutor();
        LoginAttempts attempts = new LoginAttempts(ending, System::nanoTime, new Audit(Instant::now, System::nanoTime));
        CompletableFuture<Object> login = attempts.run(new LoginAttempts.Attempt("ann", HOST, "password"), () -> {
            ending.shutdownGracefully(0, 1, TimeUnit.SECONDS);
            throw Passwords.wrong();
        });

        assertThat(login).failsWithin(30, TimeUnit.SECONDS);
    }

    @Test
    void wrongPasswordsSlowDownTheirAddressButNotTheUser() {
        for (int i = 0; i < SlowedAddresses.FREE; i++) {
            logins.withPassword(SaslConfig.DEFAULT, "ann", "guess" + i, HOST);
        }
        pass(0);

        List<CompletableFuture<Login>> guesses = new ArrayList<>();
        for (int i = 0; i < 10; i++) {
            guesses.add(logins.withPassword(SaslConfig.DEFAULT, "ann", "annsPassword", HOST));
        }
        CompletableFuture<Login> elsewhere =
                logins.withPassword(SaslConfig.DEFAULT, "ann", "annsPassword", "192.0.2.2");
        pass(0);

        assertThat(outcome(elsewhere)).isEqualTo("User:ann");
        assertThat(guesses)
                .filteredOn(CompletableFuture::isDone)
                .as("the first, and those for which no time is left")
                .hasSize(5);
        pass(1_000);
        assertThat(outcome(guesses.get(1))).isEqualTo("User:ann");
        assertThat(guesses.get(2)).isNotDone();
    }

    @Test
    void loginsThatAreRefusedDoNotDelayTheNextOnes() {
        for (int i = 0; i < SlowedAddresses.FREE; i++) {
            logins.withPassword(SaslConfig.DEFAULT, "ann", "wrong", HOST);
        }
        pass(0);
        for (int i = 0; i < 50; i++) {
            logins.withPassword(SaslConfig.DEFAULT, "ann", "wrong", HOST);
        }
        pass(6_000);

        CompletableFuture<Login> login = logins.withPassword(SaslConfig.DEFAULT, "ann", "annsPassword", HOST);
        pass(0);

        assertThat(outcome(login)).isEqualTo("User:ann");
    }

    @Test
    void theWrongPasswordsOfOneUserAndWrongTokensDelayNoOtherUserOfTheAddress() {
        for (int i = 0; i < 40; i++) {
            logins.withPassword(SaslConfig.DEFAULT, "billing", "outdated", HOST);
            logins.withToken(SaslConfig.DEFAULT, "expired" + i, HOST);
        }
        pass(0);

        CompletableFuture<Login> other = logins.withPassword(SaslConfig.DEFAULT, "ann", "annsPassword", HOST);
        CompletableFuture<Login> wrongToken = logins.withToken(SaslConfig.DEFAULT, "expired", HOST);
        pass(0);

        assertThat(outcome(other)).isEqualTo("User:ann");
        pass(100);
        assertThat(outcome(wrongToken)).isEqualTo(ErrorCode.SASL_AUTHENTICATION_FAILED);
    }

    @Test
    void scramTellsAnUnknownUserNothing() {
        String known = challenge("ann");
        String unknown = challenge("nobody");

        assertThat(unknown).hasSameSizeAs(known).endsWith(",i=16384");
        assertThat(salt(unknown)).isEqualTo(salt(challenge("nobody"))).isNotEqualTo(salt(challenge("nobody2")));
    }

    private String challenge(String user) {
        SaslLogin login = logins.begin(SaslConfig.DEFAULT, "SCRAM-SHA-256", false, HOST);
        byte[] first = ("n,,n=" + user + ",r=nonce").getBytes(StandardCharsets.UTF_8);
        return new String(login.next(first).join().token(), StandardCharsets.UTF_8);
    }

    private static String salt(String challenge) {
        return challenge.replaceAll(".*,s=(.*),i=.*", "$1");
    }

    @Test
    void connectionsEndWithTheirPassword() {
        EmbeddedChannel connection = new EmbeddedChannel();
        connection.freezeTime();
        logins.keep(scramLogin("ann", "annsPassword"), connection);
        image = image(ANN, user("ben", "bensPassword"));
        logins.changed(image);
        assertThat(connection.isOpen()).as("another user is new").isTrue();

        image = image(user("ann", "annsNewPassword"));
        logins.changed(image);

        assertEnds(connection);
    }

    @Test
    void aLoginThatWasProvedWithAnOldPasswordIsNotKept() {
        Login login = scramLogin("ann", "annsPassword");
        image = image();
        EmbeddedChannel connection = new EmbeddedChannel();
        connection.freezeTime();

        logins.keep(login, connection);

        assertEnds(connection);
    }

    @Test
    void aNewPasswordEndsLoginsThatHaveBegun() {
        SaslLogin login = logins.begin(SaslConfig.DEFAULT, "SCRAM-SHA-512", false, HOST);
        ScramClient client = client(ScramMechanism.SCRAM_SHA_512, "ann", "annsPassword");
        byte[] proof = client.prove(login.next(client.first()).join().token());
        image = image(user("ann", "annsNewPassword"));

        CompletableFuture<SaslLogin.Answer> answer = login.next(proof);

        pass(100);
        assertThat(answer).isCompletedExceptionally();
    }

    @Test
    void aClosedConnectionIsNotKeptUntilItsTokenExpires() {
        EmbeddedChannel connection = new EmbeddedChannel();
        connection.freezeTime();
        Login login = logins.withToken(SaslConfig.DEFAULT, "annsToken", HOST).join();
        logins.keep(login, connection);
        logins.keep(login, connection); // he has logged in again

        connection.pipeline().close();

        assertThat(connection.runScheduledPendingTasks())
                .as("time of the next task")
                .isEqualTo(-1);
    }

    /** A moment later: an answer may be under way. */
    private static void assertEnds(EmbeddedChannel connection) {
        connection.advanceTimeBy(1, TimeUnit.SECONDS);
        connection.runPendingTasks();
        assertThat(connection.isOpen()).isFalse();
    }

    private Login scramLogin(String user, String password) {
        SaslLogin login = logins.begin(SaslConfig.DEFAULT, "SCRAM-SHA-512", false, HOST);
        ScramClient client = client(ScramMechanism.SCRAM_SHA_512, user, password);
        byte[] proof = client.prove(login.next(client.first()).join().token());
        CompletableFuture<SaslLogin.Answer> answer = login.next(proof);
        pass(0);
        return answer.thenApply(SaslLogin.Answer::login)
                .thenApply(Optional::orElseThrow)
                .join();
    }

    @Test
    void passwordsAreOnlyTakenWhereNobodyListens() {
        assertThat(logins.mechanisms(SaslConfig.DEFAULT, false)).containsExactly("SCRAM-SHA-256", "SCRAM-SHA-512");
        assertThat(logins.mechanisms(SaslConfig.DEFAULT, true)).contains("PLAIN");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "\0",
                "\0ann",
                "\0\0annsPassword",
                "ann\0annsPassword",
                "ben\0ann\0annsPassword",
                "\0ann\0a\0b"
            })
    void whatIsNoPlainTokenIsRefused(String token) {
        assertThat(logins.begin(SaslConfig.DEFAULT, "PLAIN", true, HOST).next(token.getBytes(StandardCharsets.UTF_8)))
                .isCompletedExceptionally();
    }
}
