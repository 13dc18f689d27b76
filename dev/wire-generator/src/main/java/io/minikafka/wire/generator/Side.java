package io.minikafka.wire.generator;

/** The end of a connection that uses a class. A broker reads requests and writes responses; a client does the opposite. */
enum Side {
    BROKER("io.minikafka.wire.message"),
    CLIENT("io.minikafka.wire.client");

    final String javaPackage;

    Side(String javaPackage) {
        this.javaPackage = javaPackage;
    }
}
