/** What the bridges for Spring, Testcontainers and Quarkus share. It is not for applications, and may change in any release. */
package io.minikafka.test.bridge;
