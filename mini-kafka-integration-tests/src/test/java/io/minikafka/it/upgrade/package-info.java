/** The data of a release opens in every later one. */
package io.minikafka.it.upgrade;
