/**
 * Kafka's client interfaces on our clients, so that one test can run on both. The adapters convert types, plugins and exceptions. They
 * add no behaviour: they check no argument and repeat no call, and they pass {@code null} on. The one request of their own asks for the id of
 * a topic, which the results of our share consumer lack.
 */
package io.minikafka.compatibility.adapters;
