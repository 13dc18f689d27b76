/**
 * The one reader of text that users hand in: records, JSON, settings, certificates and passwords. It takes such text as editors and
 * shells of any system save it. It uses the caller's thread, and no other package of Mini Kafka.
 */
package io.minikafka.common.text;
