/**
 * How optional features enter the broker. Each subpackage is one feature, which a reader of the core can skip. Only the root
 * package names a feature.
 */
package io.minikafka.broker.feature;
