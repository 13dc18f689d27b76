/** What a broker makes of a data directory that was copied, at any moment and onto anything. */
package io.minikafka.it.copies;
