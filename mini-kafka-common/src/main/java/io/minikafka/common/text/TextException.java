package io.minikafka.common.text;

import java.io.IOException;

/** The input is not the text that it has to be. The message is for the user: it names the input, the cause and the remedy. */
public final class TextException extends IOException {
    private static final long serialVersionUID = 1L;

    TextException(String message) {
        super(message);
    }

    TextException(String message, Throwable cause) {
        super(message, cause);
    }
}
