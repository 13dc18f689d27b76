package io.minikafka.nativeinput;

import java.util.Collections;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * The metadata for reflection with constant names, such as {@code newUpdater(Channel.class, "state")}. If a class looks up classes,
 * fields or methods, then each of its string constants counts as such a name. That finds a little more than is needed.
 */
final class NamedMembers {
    private static final Set<String> FIND_CLASS =
            Set.of("forName", "loadClass", "getClassByName", "getClassByNameOrNull");
    private static final Set<String> FIND_CONSTRUCTOR =
            Set.of("newInstance", "getConstructor", "getDeclaredConstructor", "findConstructor", "createInstance");
    private static final Set<String> FIND_FIELD =
            Set.of("getField", "getDeclaredField", "newUpdater", "fieldOffset", "findVarHandle", "findStaticVarHandle");
    private static final Set<String> FIND_METHOD =
            Set.of("getMethod", "getDeclaredMethod", "findVirtual", "findStatic");

    /** Libraries use these only if they find them. They would add much code, or do not work in an executable. */
    private static final Pattern HIDDEN = Pattern.compile(
            "java\\.(sql|beans|lang\\.foreign)\\..*|javax\\.(xml|naming)\\..*|sun\\.security\\..*|.*\\.(GcInfo|DirectByteBuffer|DOM\\w+)");

    private final Classes classes;
    private final Metadata metadata;

    NamedMembers(Classes classes, Metadata metadata) {
        this.classes = classes;
        this.metadata = metadata;
    }

    void apply(ClassFacts caller) {
        Set<String> byName = calls(caller, FIND_CLASS) ? caller.texts() : Set.of();
        Set<String> fields = calls(caller, FIND_FIELD) ? caller.texts() : Set.of();
        Set<String> methods = calls(caller, FIND_METHOD) ? caller.texts() : Set.of();
        boolean constructs = calls(caller, FIND_CONSTRUCTOR);
        Set<String> candidates = new TreeSet<>(caller.literals());
        candidates.addAll(byName);
        candidates.removeIf(HIDDEN.asMatchPredicate());
        for (ClassFacts target :
                candidates.stream().flatMap(name -> classes.find(name).stream()).toList()) {
            boolean isNamed = byName.contains(target.name());
            if (isNamed
                    || !Collections.disjoint(fields, target.fields())
                    || target.methods().stream().anyMatch(method -> methods.contains(method.name()))) {
                metadata.add(target)
                        .when(caller.name())
                        .fields(fields::contains)
                        .methods(method ->
                                method.isConstructor() ? isNamed && constructs : methods.contains(method.name()));
            }
        }
    }

    private static boolean calls(ClassFacts caller, Set<String> lookups) {
        return !Collections.disjoint(caller.calls(), lookups);
    }
}
