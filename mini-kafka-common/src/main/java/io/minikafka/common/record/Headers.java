package io.minikafka.common.record;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * The headers of a record, in their order. A key may occur more than once. They can be changed until a producer sends
 * the record.
 *
 * <p>Threads: one at a time, as for the record.
 */
public final class Headers implements Iterable<Header> {
    private List<Header> headers; // copied before the first change
    private boolean shared; // another object may use the same list
    private boolean readOnly;

    /** Creates an empty list of headers. */
    public Headers() {
        this(List.of());
    }

    /** Uses the given list. The caller must not change it afterwards. */
    public Headers(List<Header> headers) {
        this.headers = headers;
        this.shared = true;
    }

    /** Copies the given headers. */
    public static Headers copyOf(Iterable<Header> headers) {
        List<Header> copy = new ArrayList<>();
        headers.forEach(header -> copy.add(Objects.requireNonNull(header, "header")));
        return new Headers(copy);
    }

    /**
     * Adds a header at the end.
     *
     * @throws IllegalStateException if the record was sent
     */
    public Headers add(Header header) {
        changeable().add(Objects.requireNonNull(header, "header"));
        return this;
    }

    /** As {@link #add(Header)}. {@code value} may be null. */
    public Headers add(String key, byte[] value) {
        return add(new Header(key, value));
    }

    /**
     * Removes all headers with this key.
     *
     * @throws IllegalStateException if the record was sent
     */
    public Headers remove(String key) {
        changeable().removeIf(header -> header.key().equals(key));
        return this;
    }

    /** The last header with this key, or null. */
    public Header lastHeader(String key) {
        for (int i = headers.size() - 1; i >= 0; i--) {
            if (headers.get(i).key().equals(key)) {
                return headers.get(i);
            }
        }
        return null;
    }

    /** All headers with this key, in their order. */
    public Iterable<Header> headers(String key) {
        List<Header> matching = new ArrayList<>();
        for (Header header : headers) {
            if (header.key().equals(key)) {
                matching.add(header);
            }
        }
        return Collections.unmodifiableList(matching);
    }

    public int size() {
        return headers.size();
    }

    public boolean isEmpty() {
        return headers.isEmpty();
    }

    /** The header at this position, counted from 0. */
    public Header get(int index) {
        return headers.get(index);
    }

    public Stream<Header> stream() {
        return headers.stream();
    }

    public Header[] toArray() {
        return headers.toArray(new Header[0]);
    }

    /** All headers, as a view that may show later changes. */
    public List<Header> toList() {
        return Collections.unmodifiableList(headers);
    }

    /**
     * Rejects all later changes. A producer calls this when it sends the record, because it could miss a later change.
     */
    public Headers setReadOnly() {
        if (!readOnly) { // threads may share these headers: only the first one writes the field
            readOnly = true;
        }
        return this;
    }

    @Override
    public Iterator<Header> iterator() {
        return toList().iterator();
    }

    private List<Header> changeable() {
        if (readOnly) {
            throw new IllegalStateException("the record was sent: its headers can no longer be changed");
        }
        if (shared) {
            headers = new ArrayList<>(headers);
            shared = false;
        }
        return headers;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Headers && headers.equals(((Headers) other).headers);
    }

    @Override
    public int hashCode() {
        return headers.hashCode();
    }

    @Override
    public String toString() {
        return headers.toString();
    }
}
