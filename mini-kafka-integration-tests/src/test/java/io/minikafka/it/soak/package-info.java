/**
 * Long tests, which {@code scripts/soak.sh} runs, and short runs of them in the profile "full". Clients write and read while brokers are killed
 * and stopped. Models of the topics say what the clients must see.
 */
package io.minikafka.it.soak;
