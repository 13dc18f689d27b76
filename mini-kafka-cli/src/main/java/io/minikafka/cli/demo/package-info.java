/** The demo: real processes, of which it kills one, and a count of all that went through them. The main thread owns all state. */
package io.minikafka.cli.demo;
