/** The fixtures that integration tests of several subjects share. Each subject has a package below this one. */
package io.minikafka.it;
