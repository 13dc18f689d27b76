package io.minikafka.broker.storage;

/**
 * The only other release that can share a cluster with this one, and to which an operator can roll back. Data of older releases is raised
 * to its formats at the first start. docs/internals/releasing.md says what to delete when it moves.
 */
public final class PreviousRelease {
    public static final String NAME = "2027-01-09";

    /** The newest format of a data folder that it opens. */
    public static final int FOLDER_FORMAT = 8;

    /** The newest format of a cluster's metadata that it knows. */
    public static final int METADATA_FORMAT = 13;

    /** Ends each refusal of a broker that is older. */
    public static final String HOW_TO_UPGRADE =
            "Only release " + NAME + " can share a cluster with this release. Stop all brokers"
                    + " before you start the first with this release, or first upgrade them one at a time to " + NAME;

    private PreviousRelease() {}
}
