package io.minikafka.cli.demo;

/** The demo cannot start or continue. The message is for the user. */
final class DemoException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    DemoException(String format, Object... args) {
        super(Console.format(format, args));
    }
}
