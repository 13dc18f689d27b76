package io.minikafka.broker.feature.bucket.restore;

import io.minikafka.broker.config.BrokerConfig;
import io.minikafka.broker.feature.bucket.BucketFeature;
import io.minikafka.broker.feature.bucket.BucketFile;
import io.minikafka.broker.feature.bucket.core.Bucket;
import io.minikafka.broker.feature.bucket.core.Failures;
import io.minikafka.broker.feature.bucket.core.PointHead;
import io.minikafka.broker.feature.bucket.core.PointId;
import io.minikafka.broker.feature.bucket.core.TakeOver;
import io.minikafka.broker.feature.bucket.restore.RestoreOptions.Flag;
import io.minikafka.broker.metadata.BrokerConfigs;
import io.minikafka.broker.metadata.LocalMetadata;
import io.minikafka.broker.metadata.MetadataCommand.AlterBrokerConfigs;
import io.minikafka.broker.metadata.MetadataImage;
import io.minikafka.broker.metadata.StandaloneImage;
import io.minikafka.broker.metadata.TopicImage;
import io.minikafka.broker.storage.DataFolder;
import io.minikafka.broker.storage.FileSystem;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.config.ConfigException;
import io.minikafka.common.error.BrokerException;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Fills an empty data directory with a restore point. The result is the directory of a single broker. A take-over fences the earlier
 * brokers only when all records are on the disk, so one that fails leaves their backup running.
 */
record DirectoryRestore(RestoreOptions options, BrokerConfig config, Source source, Terminal terminal) {
    static final String TOPICS_FILE = "topics.json";

    /** What a refused start leaves, and what a new volume has. A hidden name that ends in a number may be a partition. */
    private static final Pattern NO_DATA =
            Pattern.compile("\\.(?!.*-\\d+$).*|lost\\+found|disk-reserve|tls|origin\\.mark|generation\\..*|"
                    + "(meta\\.json|origin|" + BucketFeature.RESTORE_MARKER + ")(\\.tmp)?");

    private static final FileSystem FILES = FileSystem.local();

    void run() throws IOException {
        Bucket bucket = source.bucket();
        if (options.has(Flag.TAKE_OVER)
                && options.has(Flag.IF_EMPTY)
                && config.cluster().isPresent()) {
            throw new ConfigException(
                    "--take-over with --if-empty is only for a single broker. In a cluster, each broker"
                            + " that gets a new disk would take the bucket away from the others");
        }
        if (hasData()) {
            skip(
                    config.dataDir() + " has data",
                    "; choose a new or empty directory with --data-dir, or move this one away");
            return;
        }
        bucket.requireKnownFormat();
        long newest = bucket.newestNumber();
        if (newest == 0 && marker().unfinished().isEmpty()) {
            skip(bucket.url() + " has no restore point", "; check bucket.url");
            return;
        }
        RestorePlan plan = interruptedCopy().orElseGet(() -> planUpTo(newest));
        if (options.has(Flag.DRY_RUN)) {
            terminal.out().println("Would restore " + plan.summary() + ". Nothing was changed.");
            reportDifferences(plan);
            return;
        }
        try (DataFolder folder = DataFolder.open(config.dataDir(), config.brokerId(), FILES)) {
            if (hasData()) {
                throw new IOException("a broker has started on " + config.dataDir() + " meanwhile");
            }
            folder.excludeOlderReleases();
            if (options.has(Flag.TAKE_OVER)) {
                takeOver(folder, plan, newest, any -> {});
            } else {
                finish(folder, plan, fill(folder, plan));
            }
        }
        reportNextSteps();
    }

    /**
     * A take-over into the directory that a starting broker has opened.
     *
     * @param guard gets the newest restore point before the download and before the fencing, and throws to end the restore
     */
    void runIn(DataFolder folder, Consumer<PointId> guard) throws IOException {
        Bucket bucket = source.bucket();
        if (hasData()) {
            throw new IOException(
                    config.dataDir() + " has data, but no " + TOPICS_FILE + "; a restore needs an empty directory");
        }
        bucket.requireKnownFormat();
        long newest = bucket.newestNumber();
        if (newest == 0) {
            throw new IOException(bucket.url()
                    + " has no restore point. Check bucket.url, or remove bucket.restore to begin without data");
        }
        guard.accept(TakeOver.idOf(bucket, newest));
        RestorePlan plan = planUpTo(newest);
        folder.excludeOlderReleases();
        takeOver(folder, plan, newest, guard);
    }

    private RestorePlan planUpTo(long newest) {
        return RestorePlan.of(source, options.choice().in(source.bucket(), newest, terminal.out()::println), options);
    }

    /** The bucket of running brokers has a newer restore point at each attempt, so a copy stays with the one that it has begun. */
    private Optional<RestorePlan> interruptedCopy() throws IOException {
        try {
            return marker().state()
                    .filter(state -> options.has(Flag.COPY))
                    .map(Pattern.compile(Pattern.quote(request()) + " point (\\d{1,18})-")::matcher)
                    .filter(Matcher::lookingAt)
                    .flatMap(state -> source.bucket().findHead(Long.parseLong(state.group(1))))
                    .filter(point -> point.isComplete() || options.has(Flag.ACCEPT_INCOMPLETE))
                    .map(point -> RestorePlan.of(source, point, options));
        } catch (BrokerException e) {
            if (Failures.isDamage(e) || Failures.isLasting(e)) {
                return Optional.empty(); // it may have left the history
            }
            throw e;
        }
    }

    private RestoreMarker marker() {
        return new RestoreMarker(config.dataDir());
    }

    private String request() {
        return (options.has(Flag.COPY) ? Flag.COPY : Flag.TAKE_OVER) + " at "
                + options.choice().atMs() + " topics " + options.topics();
    }

    private boolean hasData() throws IOException {
        return !marker().unfinished().equals(Optional.of(RestoreMarker.EVERYTHING))
                && !dataFiles().isEmpty();
    }

    private List<Path> dataFiles() throws IOException {
        return FILES.list(config.dataDir()).stream()
                .filter(file -> !NO_DATA.matcher(file.getFileName().toString()).matches())
                .toList();
    }

    private void skip(String why, String remedy) throws IOException {
        if (!options.has(Flag.IF_EMPTY)) {
            throw new IOException(why + remedy);
        }
        terminal.out().println("Nothing was restored, because " + why + ".");
    }

    private void takeOver(DataFolder folder, RestorePlan plan, long newest, Consumer<PointId> guard)
            throws IOException {
        Bucket bucket = source.bucket();
        TakeOver.check(bucket, plan.point(), newest);
        Map<TopicPartition, Integer> lastEpochs = fill(folder, plan);
        TakeOver.requireNoneAfter(bucket, newest);
        PointHead chosen = TakeOver.run(
                bucket,
                options.choice(),
                new BucketFile(FILES, config.dataDir()),
                InstantSource.system(),
                new SecureRandom(),
                guard);
        if (chosen.id().equals(plan.point().id())) {
            finish(folder, plan, lastEpochs);
            return;
        }
        terminal.err().println("An earlier broker was still writing to the bucket. It is fenced now; stop it.");
        RestorePlan later = RestorePlan.of(source, chosen, options);
        finish(folder, later, fill(folder, later));
    }

    /** Returns the last leader epoch of each log. */
    private Map<TopicPartition, Integer> fill(DataFolder folder, RestorePlan plan) throws IOException {
        terminal.err().println("Restoring " + plan.summary());
        String state = request() + " point " + plan.point().id() + " of "
                + plan.chain().numbers().size();
        marker().begin(RestoreMarker.EVERYTHING, state, () -> clear(folder));
        BrokerConfigs dynamic = RestoredSettings.of(plan, config, options).dynamic();
        try (RestoredLogs logs = new RestoredLogs(folder, config, plan, dynamic, terminal)) {
            return logs.fill(source);
        }
    }

    /** Deletes what an earlier attempt has left, except for the proof that a take-over owns the bucket. */
    private void clear(DataFolder folder) throws IOException {
        for (Path file : dataFiles()) {
            if (options.has(Flag.COPY) || !file.endsWith(BucketFile.NAME)) {
                folder.delete(file);
            }
        }
    }

    private void finish(DataFolder folder, RestorePlan plan, Map<TopicPartition, Integer> lastEpochs)
            throws IOException {
        Map<String, String> ofAll =
                RestoredSettings.of(plan, config, options).dynamic().of(BrokerConfigs.ALL);
        MetadataImage saved = new AlterBrokerConfigs(BrokerConfigs.ALL, ofAll, Set.of()).applyTo(plan.image());
        MetadataImage image = StandaloneImage.restored(
                options.has(Flag.COPY) ? StandaloneImage.withoutTiering(saved) : saved,
                config.brokerId(),
                lastEpochs,
                System.currentTimeMillis());
        if (options.has(Flag.TAKE_OVER)
                && config.cluster().isPresent()
                && !plan.chain().isWhole()) {
            acceptEmptyLogs(plan);
        }

        LocalMetadata.write(FILES, folder.path().resolve(TOPICS_FILE), image);
        folder.markAsAfterPowerCut();
        marker().remove();
        terminal.out().println("Restored " + plan.summary() + " into " + config.dataDir() + ".");
        reportDifferences(plan);
        reportLeftOut(image);
    }

    /** A cluster that cannot read the chain would elect no empty replica, because the bucket might have its records. */
    private void acceptEmptyLogs(RestorePlan plan) {
        BucketFile owner = new BucketFile(FILES, config.dataDir());
        plan.partitions().forEach((id, partition) -> {
            if (plan.chain().catalog().range(id).endOffset() == 0) {
                owner.acceptLoss(partition.toString());
            }
        });
    }

    private void reportDifferences(RestorePlan plan) {
        plan.point()
                .unsaved()
                .forEach((partition, why) -> terminal.out()
                        .println(partition + " has an earlier state than the other partitions, because " + why + "."));
        plan.losses().lines().forEach(terminal.out()::println);
        RestoredSettings.of(plan, config, options).lines().forEach(terminal.out()::println);
    }

    private void reportLeftOut(MetadataImage image) {
        if (!image.security().isEmpty()) {
            terminal.out()
                    .println("Users keep their passwords. The bucket has neither TLS keys nor the file admin-password;"
                            + " mini-kafka broker reset-admin sets a new password.");
        }
        if (image.topics().values().stream().anyMatch(TopicImage::isTiered)) {
            terminal.out().println("The old records of tiered topics stay in the bucket.");
        }
        image.mirrors().values().stream()
                .filter(mirror -> !mirror.state().hasEnded())
                .forEach(mirror -> terminal.out()
                        .println(
                                "Mirror " + mirror.name() + " is paused. The bucket does not have its source config."));
    }

    private void reportNextSteps() {
        terminal.out().println("The directory is for a broker with --broker-id " + config.brokerId() + ".");
        terminal.out()
                .println(
                        options.has(Flag.COPY)
                                ? "Start the broker on this directory without bucket.url."
                                : config.cluster().isPresent()
                                        ? "Start this broker first, and then the others with empty directories. Restart all clients."
                                        : "Start the broker with the same options, and restart all clients.");
    }
}
