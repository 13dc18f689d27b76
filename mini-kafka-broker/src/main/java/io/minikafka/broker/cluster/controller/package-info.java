/**
 * The decisions of the controller: registration and liveness of brokers, elections, the ISR, and where replicas are. Pure: from
 * an image, requests and the time follow changes of the metadata, answers and the time to wake up. One thread calls it.
 */
package io.minikafka.broker.cluster.controller;
