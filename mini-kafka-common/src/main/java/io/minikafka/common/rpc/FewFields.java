package io.minikafka.common.rpc;

import java.util.AbstractMap;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/**
 * The fields of a small JSON object, in their order. Adding one takes a fraction of the work of a hash map.
 *
 * <p>Threads: one while it is filled, and any afterwards.
 */
final class FewFields extends AbstractMap<String, Object> {
    /** A lookup may compare all names. */
    static final int MAX_FIELDS = 32;

    private Object[] namesAndValues = new Object[16];
    private int end;
    private long hashBits; // one for each name, so that most absent names need no search

    /** Returns false if there is no room, or if the name is there already. */
    boolean add(String name, Object value) {
        long bit = 1L << name.hashCode();
        if (end == 2 * MAX_FIELDS || ((hashBits & bit) != 0 && indexOf(name) >= 0)) {
            return false;
        }
        if (end == namesAndValues.length) {
            namesAndValues = Arrays.copyOf(namesAndValues, 2 * end);
        }
        hashBits |= bit;
        namesAndValues[end] = name;
        namesAndValues[end + 1] = value;
        end += 2;
        return true;
    }

    @Override
    public Object get(Object name) {
        int index = indexOf(name);
        return index < 0 ? null : namesAndValues[index + 1];
    }

    @Override
    public int size() {
        return end / 2;
    }

    @Override
    public boolean containsKey(Object name) {
        return indexOf(name) >= 0;
    }

    /** Names are interned, so a literal is found without comparing characters. */
    private int indexOf(Object name) {
        if (name == null || (hashBits & (1L << name.hashCode())) == 0) {
            return -1;
        }
        Object[] all = namesAndValues;
        for (int i = end - 2; i >= 0; i -= 2) {
            if (all[i] == name) {
                return i;
            }
        }
        for (int i = end - 2; i >= 0; i -= 2) {
            if (all[i].equals(name)) {
                return i;
            }
        }
        return -1;
    }

    @Override
    public Set<Entry<String, Object>> entrySet() {
        Map<String, Object> copy = new LinkedHashMap<>();
        for (int i = 0; i < end; i += 2) {
            copy.put((String) namesAndValues[i], namesAndValues[i + 1]);
        }
        return copy.entrySet();
    }
}
