/**
 * What our own tests put in place of real things: {@link io.minikafka.doubles.ScriptedServer} for a broker,
 * {@link io.minikafka.doubles.RawClient} and {@link io.minikafka.doubles.RawHttp} for clients, and
 * {@link io.minikafka.doubles.BrokerProcess} for a broker that can be killed. Not published.
 *
 * <p>The module knows {@code mini-kafka-common} alone, so that the tests of every other module can use it. Faulty disks are
 * in the package {@code io.minikafka.broker.disk} among the broker's tests: they implement an interface of the broker,
 * whose tests need them, and here they would close a circle.
 */
package io.minikafka.doubles;
