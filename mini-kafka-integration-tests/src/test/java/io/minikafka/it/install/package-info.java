/** Mini Kafka as people install it: from the archive, from a clone, and on other systems. */
package io.minikafka.it.install;
