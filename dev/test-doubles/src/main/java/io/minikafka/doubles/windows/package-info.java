/** The files of this machine under the rules of Windows, for a whole virtual machine. Threads: any. */
package io.minikafka.doubles.windows;
