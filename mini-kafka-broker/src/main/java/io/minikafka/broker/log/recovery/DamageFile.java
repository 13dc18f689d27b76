package io.minikafka.broker.log.recovery;

import io.minikafka.broker.storage.CheckpointText;
import io.minikafka.broker.storage.FileSystem;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The file {@code damaged-offsets} of a log. It is only a hint: without it, reads and the background check find the damage again. */
final class DamageFile {
    static final String FILE = "damaged-offsets";

    private static final Logger LOG = LoggerFactory.getLogger(DamageFile.class);

    private DamageFile() {}

    static List<Damage> load(FileSystem files, Path folder) {
        List<Damage> all = new ArrayList<>();
        try {
            for (String line : CheckpointText.lines(files.read(folder.resolve(FILE)))) {
                String[] fields = CheckpointText.fields(line, 4, "four fields");
                all.add(new Damage(
                        Long.parseLong(fields[0]),
                        Long.parseLong(fields[1]),
                        Damage.Kind.valueOf(fields[2]),
                        Boolean.parseBoolean(fields[3])));
            }
            long end = 0;
            for (Damage damage : all) {
                if (damage.from() < end || damage.upTo() <= damage.from()) {
                    throw new IOException("rising offsets expected, not " + all);
                }
                end = damage.upTo();
            }
            return Collections.unmodifiableList(all);
        } catch (IOException | IllegalArgumentException e) {
            LOG.warn("{} cannot be read and is ignored: {}", folder.resolve(FILE), e.toString());
            return List.of();
        }
    }

    static void store(FileSystem files, Path folder, List<Damage> all) throws IOException {
        if (all.isEmpty()) {
            files.delete(folder.resolve(FILE));
        } else {
            files.replace(
                    folder.resolve(FILE),
                    CheckpointText.of(all.stream()
                            .map(one -> one.from() + " " + one.upTo() + " " + one.kind() + " " + one.isLost())
                            .toList()));
        }
    }
}
