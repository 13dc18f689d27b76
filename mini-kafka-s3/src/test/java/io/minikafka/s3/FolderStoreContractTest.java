package io.minikafka.s3;

import io.minikafka.broker.feature.bucket.store.FolderStore;
import io.minikafka.broker.feature.bucket.store.ObjectStore;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;

final class FolderStoreContractTest extends ObjectStoreContract {
    @TempDir
    private Path folder;

    @Override
    ObjectStore open(String prefix) {
        return new FolderStore(folder.resolve(prefix));
    }

    @Override
    ObjectStore openMissingBucket() {
        return new FolderStore(folder.resolve("missing/prefix"));
    }
}
