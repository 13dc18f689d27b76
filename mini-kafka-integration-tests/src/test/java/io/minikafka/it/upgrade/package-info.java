/** Programs and data of a release work with every later one. */
package io.minikafka.it.upgrade;
