package io.minikafka.broker.feature.bucket.core;

import java.util.Set;

/** What a broker stores durably in its data directory about the bucket. Threads: any. */
public interface OwnerFile {

    /** The tags of the last restore point that this broker has followed, of its latest attempts, and of the chains that it has left. */
    Set<Long> tags();

    /** Stores the tag of a restore point before it is written, and keeps that of its predecessor. */
    void claim(long previousTag, long tag);

    /** Stores that the bucket has a restore point of this cluster, and the tag of that unless it is stored already. */
    void follow(long tag);

    /** Whether this broker has followed a restore point at the present {@code bucket.url}, and has not left that chain. */
    boolean hasChain();

    /** A new chain begins. The present tags stay valid, because the earlier chain may come back, as with a late mount. */
    void leaveChain();

    /** Whether an operator has allowed the empty log of this partition to replace its records in the bucket. */
    boolean acceptsLoss(String partition);

    /** Ends such a permission, after it has been used. */
    void forgetLoss(String partition);

    /** The number of the oldest restore point that knows all partitions whose records may be only in the bucket; 0 if there are none. */
    long tieredSince();

    void storeTieredSince(long number);

    /** The number of the last restore point that has deleted tiered records, which the earlier ones still name; 0 if there is none. */
    long lastDeletion();

    void storeLastDeletion(long number);
}
