/**
 * Runs the tests that Apache Kafka publishes against our broker. {@code KafkaSuite} is the program that does it.
 *
 * <p>The test resource {@code expected.txt} lists each test that does not pass, with the reason. An expected failure
 * corresponds to a difference in {@code docs/reference/kafka-compatibility.md}, and must fail with the message that the
 * file gives. The run fails on an unexpected pass, an unexpected failure, or an entry that matches no test. Three of
 * the listed tests may pass on a busy machine; the run tolerates that, but does not report them as passed.
 *
 * <p>A test is skipped as not applicable if it needs the internals, the plugins or an older feature level of Kafka's
 * broker, if it connects to a fixed port, or if Kafka marks it as flaky.
 *
 * <p>{@code kafka-clients-integration-tests} and {@code TransactionsTest} come from Kafka's previous release, and run with the clients
 * of the current one. {@code PreviousTests} links them to the helpers that have moved since.
 *
 * <p>Otherwise the tests are unmodified, but their environment differs:
 *
 * <ul>
 *   <li>A test runs only once where Kafka repeats it for separate and combined controllers, or in a nested class. A
 *       test that asks for a cluster of one broker gets a standalone broker.
 *   <li>The {@code PlaintextConsumer…Test} classes get one broker instead of three, except in the tests of failover and
 *       of closing a consumer.
 *   <li>The harness pauses for 100 ms after it stops a broker of a cluster, and for 500 ms after a restart, because
 *       some tests rely on Kafka's broker taking that time.
 *   <li>A test that creates an internal topic gets the topic that the broker creates. Settings that Kafka does not know
 *       are dropped.
 *   <li>Most share consumer tests end by checking that {@code __share_group_state} has records. The check is skipped,
 *       because Mini Kafka has no such topic.
 * </ul>
 *
 * <p>A few tests fail intermittently, because they race with the timers of Kafka's client when a broker stops.
 *
 * <p>The tests of our clients come from {@code kafka-clients-integration-tests}, plus the three classes for plain sends
 * and transactions in {@code kafka_2.13}. {@code clients-expected.txt} names the classes that are left out, such as
 * those for TLS, SASL and client-side assignors. Their environment differs further:
 *
 * <ul>
 *   <li>The test processes replace Kafka's three client classes with adapters on our clients. A test that calls none of
 *       them fails. The admin client is still Kafka's.
 *   <li>The adapters convert types, plugins and exceptions. An error code becomes Kafka's exception class for that
 *       code. The share consumer's adapter asks the broker for topic ids, which our results do not have.
 *   <li>Seven of the passing tests compare the text of an error message. They pass only because the adapters translate
 *       four of our messages.
 *   <li>A test runs and counts only once where Kafka repeats it for the classic group protocol, or for another
 *       assignment interval of its broker.
 *   <li>The base class of the Scala tests is changed to start our brokers. It does not look for leftover threads.
 * </ul>
 */
package io.minikafka.compatibility.suite;
