/** TLS, authentication and ACLs. */
package io.minikafka.it.security;
