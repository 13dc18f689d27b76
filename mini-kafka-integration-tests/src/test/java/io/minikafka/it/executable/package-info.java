/** What only the native executable does. These tests run in the suite {@code native}, together with those tagged {@code black-box}. */
package io.minikafka.it.executable;
