package io.minikafka.admin;

import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Changes of the configs of a topic or of brokers. Configs that are not named keep their value. Immutable. */
public final class ConfigChanges {
    /** No changes yet; add some with {@link #set} and {@link #unset}. */
    public static final ConfigChanges NONE = new ConfigChanges(Map.of(), Set.of());

    private final Map<String, String> set;
    private final Set<String> unset;

    private ConfigChanges(Map<String, String> set, Set<String> unset) {
        this.set = Map.copyOf(set);
        this.unset = Collections.unmodifiableSet(new TreeSet<>(unset));
    }

    /** Returns these changes with {@code name} set to {@code value}. Replaces an earlier change of the same name. */
    public ConfigChanges set(String name, String value) {
        Map<String, String> newSet = new HashMap<>(set);
        newSet.put(name, value);
        Set<String> newUnset = new TreeSet<>(unset);
        newUnset.remove(name);
        return new ConfigChanges(newSet, newUnset);
    }

    /**
     * Returns these changes with {@code name} reset to its default. Replaces an earlier change of the same
     * name.
     */
    public ConfigChanges unset(String name) {
        Map<String, String> newSet = new HashMap<>(set);
        newSet.remove(name);
        Set<String> newUnset = new TreeSet<>(unset);
        newUnset.add(name);
        return new ConfigChanges(newSet, newUnset);
    }

    /** Values by name. */
    public Map<String, String> toSet() {
        return set;
    }

    public Set<String> toUnset() {
        return unset;
    }

    @Override
    public String toString() {
        return "set " + set + ", unset " + unset;
    }
}
