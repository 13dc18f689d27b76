package io.minikafka.broker.feature.bucket.store;

import java.io.IOException;
import java.util.List;

/** The objects below a directory, page by page. Objects may be deleted between the pages. Threads: one at a time. */
public interface Listing {
    /** The most objects of a page. It is the limit of S3. */
    int PAGE_SIZE = 1_000;

    /** An object and its size, which is -1 for something that has none, such as a broken link. */
    record Entry(String key, long bytes) {}

    /** Any page may be empty. */
    record Page(List<Entry> objects, boolean isLast) {}

    /** Sends one request. After a failure, the next call asks for the same page. */
    Page next() throws IOException;
}
