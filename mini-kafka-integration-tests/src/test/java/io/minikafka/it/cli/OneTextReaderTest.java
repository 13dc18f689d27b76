package io.minikafka.it.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Only {@code io.minikafka.common.text} reads the text of users, so that each input takes the same forms. */
final class OneTextReaderTest {
    private static final Pattern READS_TEXT = Pattern.compile("java\\.util\\.Properties\\.load"
            + "|java\\.nio\\.file\\.Files\\.(readString|readAllLines|readAllBytes|lines|newBufferedReader)"
            + "|java\\.(io\\.InputStreamReader|io\\.FileReader|util\\.Scanner)\\.<init>");

    /** These read what Mini Kafka or the operating system has written. */
    private static final Set<String> READ_NO_USERS_TEXT = Set.of(
            "BrokerLock",
            "Brokers",
            "CheckpointDump",
            "Child",
            "FolderLock",
            "Image",
            "Json",
            "LimitsCheck",
            "LocalBroker",
            "OpenFiles",
            "PendingSwap",
            "ProcessAge",
            "SystemdService",
            "UnpackedLibraries",
            "Workspace");

    @Test
    void noOtherClassTurnsAFileOrAStreamIntoText() throws IOException {
        Set<String> readers = new TreeSet<>();
        for (String module : List.of("admin", "broker", "cli", "common", "consumer", "producer")) {
            try (Stream<Path> files = Files.walk(Path.of("../mini-kafka-" + module, "target/classes/io/minikafka"))) {
                for (Path file :
                        files.filter(it -> it.toString().endsWith(".class")).toList()) {
                    ClassModel type = ClassFile.of().parse(file);
                    if (readsText(type)) {
                        readers.add(type.thisClass().asInternalName());
                    }
                }
            }
        }

        assertThat(readers)
                .isNotEmpty()
                .filteredOn(name -> !name.contains("/common/text/"))
                .allMatch(name -> READ_NO_USERS_TEXT.contains(name.replaceAll(".*[/$]", "")));
    }

    private static boolean readsText(ClassModel type) {
        for (PoolEntry entry : type.constantPool()) {
            if (entry instanceof MemberRefEntry used
                    && READS_TEXT
                            .matcher(used.owner().asInternalName().replace('/', '.') + "."
                                    + used.name().stringValue())
                            .matches()) {
                return true;
            }
        }
        return false;
    }
}
