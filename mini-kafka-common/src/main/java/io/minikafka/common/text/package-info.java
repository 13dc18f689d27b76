/**
 * Text for people. It has the one reader of text that users hand in: records, JSON, settings, certificates and passwords, as editors and
 * shells of any system save them. It uses the caller's thread, and no other package of Mini Kafka.
 */
package io.minikafka.common.text;
