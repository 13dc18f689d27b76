package io.minikafka.compatibility;

import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;

/**
 * The answers that a client got from a broker, by question. Errors are compared by their class, because messages may
 * differ.
 */
final class Answers {
    private final Map<String, String> byQuestion = new TreeMap<>();

    void see(String question, Callable<?> answer) {
        put(question, text(answer));
    }

    void put(String question, Object answer) {
        if (byQuestion.put(question, String.valueOf(answer)) != null) {
            throw new IllegalArgumentException("asked twice: " + question);
        }
    }

    private static String text(Callable<?> answer) {
        try {
            return String.valueOf(answer.call());
        } catch (ExecutionException | CompletionException e) {
            return e.getCause().getClass().getSimpleName();
        } catch (Exception e) {
            return e.getClass().getSimpleName();
        }
    }

    Map<String, String> byQuestion() {
        return byQuestion;
    }
}
