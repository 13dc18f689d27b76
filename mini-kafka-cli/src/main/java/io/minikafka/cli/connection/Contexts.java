package io.minikafka.cli.connection;

import io.minikafka.cli.failure.CliException;
import io.minikafka.common.text.UserText;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Named clusters: for each a file with its address and client settings. They are kept like a {@link SavedLogin}. */
public record Contexts(Path folder) {
    static final String ADDRESS = "bootstrap.servers";
    private static final String ENDING = ".properties";
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,63}");

    /**
     * Where commands connect.
     *
     * @param name empty if no context was chosen
     * @param settings of clients; empty to use the saved login of the address
     */
    public record Context(String name, String bootstrap, Map<String, String> settings) {}

    public static Contexts ofUser() {
        return new Contexts(Path.of(System.getProperty("user.home"), ".mini-kafka", "contexts"));
    }

    /**
     * Options go before the environment, and that before the current context. An address gets the secrets of a context only if both
     * are options.
     *
     * @param address of {@code --bootstrap-server}, or null
     * @param name of {@code --context}, or null
     */
    Context choose(String address, String name, Map<String, String> environment) {
        if (name != null) {
            Context named = get(name);
            return address == null ? named : new Context(name, address, named.settings());
        }
        String given = address != null ? address : environment.get("MINI_KAFKA_BOOTSTRAP");
        if (given != null) {
            return new Context("", given, Map.of());
        }
        return Optional.ofNullable(environment.get("MINI_KAFKA_CONTEXT"))
                .filter(chosen -> !chosen.isEmpty())
                .or(this::current)
                .map(this::get)
                .orElse(new Context("", "127.0.0.1:9092", Map.of()));
    }

    public List<String> names() {
        String[] files = folder.toFile().list();
        return Stream.of(files == null ? new String[0] : files)
                .filter(file -> file.endsWith(ENDING))
                .map(file -> file.substring(0, file.length() - ENDING.length()))
                .filter(NAME.asMatchPredicate())
                .sorted()
                .toList();
    }

    /** Reads a context. Fails if there is none of that name. */
    public Context get(String name) {
        if (!Files.exists(file(name))) {
            throw CliException.noSuch("context", name, names(), "mini-kafka context list shows all contexts");
        }
        Map<String, String> settings = ConfigFile.read(file(name)).settings();
        String address = settings.remove(ADDRESS);
        if (address == null) {
            throw CliException.usage(file(name) + " has no " + ADDRESS, "mini-kafka context add writes it again");
        }
        return new Context(name, address, settings);
    }

    /**
     * Adds or replaces a context.
     *
     * @param address null to take that of the file
     * @param configFile whose settings are copied, or null
     */
    public Context save(String name, String address, Path configFile) throws IOException {
        Map<String, String> settings = configFile == null
                ? new HashMap<>()
                : ConfigFile.read(configFile).forAnyFolder();
        if (address != null) {
            settings.put(ADDRESS, address);
        }
        if (!settings.containsKey(ADDRESS)) {
            throw CliException.usage("the address is missing", "add --bootstrap-server HOST:PORT");
        }
        Reach.addresses(settings.get(ADDRESS)).forEach(Reach::unresolved);
        SavedLogin.write(file(name), settings);
        return get(name);
    }

    public void remove(String name) throws IOException {
        if (!Files.deleteIfExists(file(name))) {
            get(name); // says that there is none
        }
        if (current().equals(Optional.of(name))) {
            useNone();
        }
    }

    public Optional<String> current() {
        try {
            return Optional.of(UserText.readValue(folder.resolve("current"))).filter(name -> !name.isEmpty());
        } catch (NoSuchFileException e) {
            return Optional.empty();
        } catch (IOException e) {
            throw new UncheckedIOException(e.getMessage(), e);
        }
    }

    public void use(String name) throws IOException {
        SavedLogin.write(folder.resolve("current"), get(name).name());
    }

    public void useNone() throws IOException {
        Files.deleteIfExists(folder.resolve("current"));
    }

    private Path file(String name) {
        if (!NAME.matcher(name).matches()) {
            throw CliException.usage(
                    "the name of the context is '" + name + "'",
                    "allowed: a letter or digit, and up to 63 more of these or of . _ -");
        }
        return folder.resolve(name + ENDING);
    }
}
