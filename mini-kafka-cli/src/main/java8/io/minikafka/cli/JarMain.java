package io.minikafka.cli;

/** What {@code java -jar} runs. It is compiled for Java 8, so that it can say which Java {@link Main} needs. */
public final class JarMain {
    private JarMain() {}

    public static void main(String[] args) {
        int version = Integer.parseInt(
                System.getProperty("java.specification.version").replace("1.", ""));
        if (version < 25) {
            System.err.println("mini-kafka: " + System.getProperty("java.home") + " is Java " + version
                    + "; Java 25 or newer is needed");
            System.exit(1);
        }
        Main.main(args);
    }
}
