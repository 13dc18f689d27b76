package io.minikafka.sample.service;

/** The JSON of an HTTP request, and of a record in the topic {@code orders}. */
record Order(String id, String customer, int cents) {}
