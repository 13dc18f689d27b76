/**
 * TLS, authentication and ACLs.
 *
 * <p>These tests, some of which are in other packages, check the security properties:
 *
 * <ul>
 *   <li>{@code LoginFuzzTest}, {@code ChangedTokensTest}, {@code ScramServerTest}, {@code LoginsTest}: Authentication
 *       fails if the exchange is truncated, altered or replayed, or if it began before a password change.
 *   <li>{@code LoginsTest}: The response, its timing and the salt do not reveal whether a user exists.
 *   <li>{@code StrangersTest}, {@code StrangersOverHttpTest}: No method, page, unusual path or proxy header reveals
 *       anything to an unauthenticated client.
 *   <li>{@code JsonWebTokensTest}, {@code LoginsTest}, {@code HttpRoutesTest}: The broker rejects forged tokens and
 *       cookies, tokens for another audience, and cross-site requests.
 *   <li>{@code HttpLoginTest}, {@code LoginsTest}: Connections, fetches and streams end when their user, password,
 *       token or permission is revoked. A stream ends by its next heartbeat.
 *   <li>{@code SecureClusterTest}, {@code KeyRotationTest}: Only the current cluster key authenticates a broker. A
 *       forwarded request needs the permissions of the original user.
 *   <li>{@code PermissionTableTest}, {@code AclRulesTest}: A request that lacks any one permission is rejected and
 *       changes nothing. ACLs are evaluated as in Apache Kafka.
 *   <li>{@code HiddenTopicsTest}: No error, list or health check names a topic that the user may not see.
 *   <li>{@code QuotasTest}, {@code HttpQuotasTest}, {@code ForwardedQuotasTest}: A client cannot evade a quota by
 *       changing its connection, client id or broker.
 *   <li>{@code AuditTest}: Denied requests add at most about 1,000 lines a minute to the audit log, and cannot displace
 *       the entries for logins.
 *   <li>{@code SecretsTest}, {@code BrokerConfigTest}: No log, response, metric or file exposes a secret, and no topic
 *       config can read a file.
 *   <li>{@code TlsOffersTest}, {@code TlsTest}: TLS offers only strong cipher suites and versions, and allows one
 *       handshake per connection.
 * </ul>
 */
package io.minikafka.it.security;
