/** Certificates, and TLS with them: {@code docs/operate/security.md}. */
package io.minikafka.broker.tls;
