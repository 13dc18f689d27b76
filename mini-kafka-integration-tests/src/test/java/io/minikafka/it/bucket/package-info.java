/** The continuous backup, restores and tiered topics. */
package io.minikafka.it.bucket;
