/** What the tests of every module share. It uses no other module, so that each of them can depend on it. */
package io.minikafka.testing;
