/**
 * The console in a real browser: Debian's {@code chromium} and {@code chromium-driver}, without a window.
 *
 * <p>The tests share one browser in each JVM, in which each class gets a clean tab.
 */
package io.minikafka.it.console;
