package io.minikafka.nativeinput;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;

/** {@code Main OUTPUT JAR...} merges the jars, and adds their metadata. It runs on the Java that the executable will contain. */
public final class Main {
    static final String METADATA = "META-INF/native-image/io.minikafka/generated/reachability-metadata.json";

    private Main() {}

    public static void main(String[] args) throws IOException {
        MergedJar jar = new MergedJar();
        for (String input : Arrays.asList(args).subList(1, args.length)) {
            jar.add(Path.of(input));
        }
        Metadata metadata = new Metadata();
        Classes classes = new Classes(jar.classes());
        OwnRules ownRules = new OwnRules(classes, metadata);
        LibraryRules libraryRules = new LibraryRules(classes, metadata);
        NamedMembers namedMembers = new NamedMembers(classes, metadata);
        for (ClassFacts type : classes.all()) {
            ownRules.apply(type);
            libraryRules.apply(type);
            namedMembers.apply(type);
        }
        jar.resources().forEach(metadata::addResource);
        jar.put(METADATA, metadata.toJson());
        jar.write(Path.of(args[0]));
    }
}
