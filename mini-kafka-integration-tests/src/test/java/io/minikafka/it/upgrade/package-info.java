/** Programs that were written for a release work with every later one. */
package io.minikafka.it.upgrade;
