package io.minikafka.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The script at the root, with a folder that looks like this project's and programs that only say how they were called. */
@Timeout(60)
@Tag("slow")
final class LauncherTest {
    private static final Path SCRIPT =
            Path.of("..", "mini-kafka").toAbsolutePath().normalize();
    private static final String OPTIONS = "config/broker-jvm.options";
    private static final String TELLS_ITS_ARGUMENTS = """
            #!/bin/sh
            [ "$1" = -version ] && echo 'openjdk version "17.0.1"' >&2 && exit
            echo "java $*"
            """;
    /** A virtual machine that tells a broker's address, sleeps as one, and writes an archive where it is told to. */
    private static final String SHARES = """
            #!/bin/sh
            [ "$1" = -version ] && echo 'openjdk version "17.0.1"' >&2 && exit
            echo "java $* $JAVA_TOOL_OPTIONS" >>java-calls
            for word; do
                case $word in
                    -XX:DumpLoadedClassList=*) echo "java/lang/Object id: $$" >>"${word#*=}" ;;
                    -XX:SharedClassListFile=*) cp "${word#*=}" class-list ;;
                    -XX:SharedArchiveFile=*.new | -XX:AOTCache=*.new) echo archive >"${word#*=}" ;;
                    --port) echo 'mini-kafka ready: broker 1 at 127.0.0.1:1234, and so on'; exec sleep 60 ;;
                esac
            done
            echo "java $*"
            """;

    private static final String BUILDS = """
            #!/bin/sh
            echo "$*" >>mvn-calls
            for m in broker quorum formats s3 cli; do
                mkdir -p mini-kafka-$m/target
                echo jar >mini-kafka-$m/target/mini-kafka-$m.jar
            done
            """;

    @TempDir
    private Path folder;

    private record Ended(int status, String out, String err) {}

    @Test
    void withoutACommandItShowsHowItIsUsed() throws Exception {
        Ended ended = run(SCRIPT, folder, Map.of());

        assertThat(ended.status).isZero();
        assertThat(ended.out).startsWith("Usage: mini-kafka COMMAND");
        assertThat(ended.out
                        .lines()
                        .filter(line -> line.matches("  [a-z-]+ .*"))
                        .map(line -> line.strip().substring(0, line.strip().indexOf(' '))))
                .as("as many commands as the program has, and help")
                .containsExactlyInAnyOrderElementsOf(Stream.concat(
                                Commands.NAMES.stream().filter(name -> !name.startsWith("demo-")), Stream.of("help"))
                        .toList());
        assertThat(ended.err).isEmpty();
    }

    @Test
    void anUnknownCommandIsNamedAndEndsWithTwo() throws Exception {
        Path home = project(BUILDS);

        Ended ended = run(home.resolve("mini-kafka"), folder, tools(), "brokr");

        assertThat(ended.status).isEqualTo(2);
        assertThat(ended.err)
                .startsWith("mini-kafka: there is no command brokr")
                .contains("Usage:");
        assertThat(ended.out).isEmpty();
    }

    @Test
    void javaThatIsTooOldOrMissingIsSaid() throws Exception {
        Path old = script("old/bin/java", "#!/bin/sh\necho 'openjdk version \"11.0.2\" 2019-01-15' >&2\n");

        Ended tooOld =
                run(SCRIPT, folder, Map.of("JAVA_HOME", folder.resolve("old").toString()), "broker");
        Ended missing = run(SCRIPT, folder, Map.of("JAVA_HOME", folder.toString()), "broker");

        assertThat(tooOld.status).isEqualTo(1);
        assertThat(tooOld.err).isEqualTo("mini-kafka: " + old + " is Java 11; Java 17 or newer is needed\n");
        assertThat(missing.status).isEqualTo(1);
        assertThat(missing.err).contains("JAVA_HOME is " + folder, "Java 17 or newer is needed");
    }

    @Test
    void buildsOnceAndAgainWhenASourceIsNewer() throws Exception {
        Path home = project(BUILDS);

        Ended first = run(home.resolve("mini-kafka"), folder, tools(), "broker", "--broker-id", "1");
        Ended second = run(home.resolve("mini-kafka"), folder, tools(), "broker", "--broker-id", "1");

        assertThat(first.err).isEqualTo("""
                        building Mini Kafka (once, about a minute) ...
                        preparing quick starts (once, some seconds) ...
                        """);
        assertThat(first.out).startsWith("java ").endsWith("mini-kafka-broker.jar --broker-id 1\n");
        assertThat(second).isEqualTo(new Ended(0, first.out, ""));
        assertThat(home.resolve("mvn-calls"))
                .content()
                .hasLineCount(1)
                .contains(
                        "-pl mini-kafka-broker,mini-kafka-cli,mini-kafka-quorum,mini-kafka-formats,mini-kafka-s3 -Dlint.skip -am package");
        assertThat(home.resolve(".build/mini-kafka-cli.jar"))
                .as("the first command after the broker needs no second build")
                .exists();

        Path source = Files.writeString(home.resolve("mini-kafka-common/A.java"), "class A {}");
        Files.setLastModifiedTime(source, FileTime.fromMillis(System.currentTimeMillis() + 5000));
        Ended third = run(home.resolve("mini-kafka"), folder, tools(), "broker");

        assertThat(third.err).isEqualTo(first.err);
    }

    @Test
    void theDemoGetsTheBrokerAndItsArgumentsThroughALinkFromAnotherFolder() throws Exception {
        Path home = project(BUILDS);
        Path link = Files.createSymbolicLink(folder.resolve("mk"), home.resolve("mini-kafka"));

        Ended ended = run(link, folder, tools(), "demo", "a file with blanks.txt");

        assertThat(ended.status).isZero();
        assertThat(ended.out)
                .contains(".build/mini-kafka-cli.jar demo --broker-class-path " + home.toRealPath()
                        + "/.build/mini-kafka-broker.jar")
                .endsWith("a file with blanks.txt\n");
        assertThat(home.resolve("mvn-calls"))
                .content()
                .contains(
                        "-pl mini-kafka-broker,mini-kafka-cli,mini-kafka-quorum,mini-kafka-formats,mini-kafka-s3 -Dlint.skip -am");
        assertThat(home.resolve(".build/holder")).doesNotExist();
    }

    @Test
    void aClusterGetsTheQuorumThatItsBrokersNeed() throws Exception {
        Path home = project(BUILDS);

        Ended ended = run(home.resolve("mini-kafka"), folder, tools(), "cluster");

        assertThat(ended.status).isZero();
        assertThat(home.resolve(".build/mini-kafka-quorum.jar")).exists();
        assertThat(home.resolve(".build/mini-kafka-formats.jar")).exists();
        assertThat(home.resolve(".build/mini-kafka-s3.jar")).exists();
    }

    @Test
    void theBrokersOfAClusterStartWithTheArchiveOfASingleOne() throws Exception {
        Path home = project(BUILDS);
        script("jdk/bin/java", SHARES);

        Ended ended = run(home.resolve("mini-kafka"), folder, tools(), "cluster", "--brokers", "5");

        assertThat(ended.out)
                .containsPattern(" cluster --broker-archive /.+/mini-kafka-broker-\\d+\\.jsa --brokers 5\n$");
    }

    @Test
    void commandsGetTheirArgumentsAndWhichStreamsAreTerminals() throws Exception {
        Path home = project(BUILDS);

        Ended ended = run(home.resolve("mini-kafka"), folder, tools(), "topics", "list", "--json");

        assertThat(ended.status).isZero();
        assertThat(ended.out)
                .contains(" -XX:TieredStopAtLevel=1 -Dmini.kafka.terminals= ")
                .endsWith(".build/mini-kafka-cli.jar topics list --json\n");
    }

    @Test
    void startsAreQuickenedByAnArchiveThatIsMadeOnceForEachJar() throws Exception {
        Path home = project(BUILDS);
        script("jdk/bin/java", SHARES);

        Ended first = run(home.resolve("mini-kafka"), folder, tools(), "topics", "list");
        Ended second = run(home.resolve("mini-kafka"), folder, tools(), "topics", "list");

        assertThat(first.err).contains("preparing quick starts");
        assertThat(first.out)
                .containsPattern("-Xshare:auto -XX:SharedArchiveFile=\\S+ \\S+/mini-kafka-cli-\\d+\\.jsa ");
        assertThat(second).isEqualTo(new Ended(0, first.out, ""));
        assertThat(folder.resolve("class-list")).hasContent("java/lang/Object");
        assertThat(home.resolve(".build/training")).doesNotExist();
        assertThat(ProcessHandle.allProcesses()
                        .map(handle -> handle.info().commandLine().orElse("")))
                .as("the broker of the training has ended")
                .noneMatch(line -> line.contains(home.resolve(".build/training").toString()));

        Files.setLastModifiedTime(
                home.resolve(".build/mini-kafka-cli.jar"), FileTime.fromMillis(System.currentTimeMillis() + 5000));
        Ended third = run(home.resolve("mini-kafka"), folder, tools(), "topics", "list");

        assertThat(third.err).contains("preparing quick starts");
    }

    @Test
    void theFirstCommandAlsoPreparesTheBroker() throws Exception {
        Path home = project(BUILDS);
        script("jdk/bin/java", SHARES);
        run(home.resolve("mini-kafka"), folder, tools(), "topics", "list");

        Ended broker = run(home.resolve("mini-kafka"), folder, tools(), "broker", "--broker-id", "1");

        assertThat(broker.err).isEmpty();
        assertThat(broker.out).containsPattern("-XX:SharedArchiveFile=\\S+ \\S+/mini-kafka-broker-\\d+\\.jsa ");
    }

    @ParameterizedTest
    @CsvSource({"17, -XX:SharedArchiveFile, jsa", "24, -XX:SharedArchiveFile, jsa", "25, -XX:AOTCache, aot"})
    void aBrokerIsTrainedWithTrafficAndGetsTheArchiveOfItsJava(String version, String option, String type)
            throws Exception {
        Path home = unpacked(version);

        Ended ended = broker(home, Map.of("JAVA_TOOL_OPTIONS", "-javaagent:agent.jar"));

        assertThat(ended.out)
                .startsWith("java @" + home.resolve(OPTIONS) + " ")
                .containsPattern(" " + option + "=[^=]+/mini-kafka-broker-\\d+\\." + type + " ");
        assertThat(Files.readAllLines(folder.resolve("java-calls")))
                .anyMatch(call -> call.contains(".Training 1234 "))
                .filteredOn(call -> call.contains("-javaagent"))
                .as("only the user's broker has the user's options")
                .hasSize(1);
    }

    @Test
    void anotherJarOfTheSameSizeAndTimeAnOlderOneAndOtherOptionsGetANewArchive() throws Exception {
        Path home = unpacked("25");
        Path jar = home.resolve("lib/mini-kafka-broker.jar");
        FileTime time = Files.getLastModifiedTime(jar);
        broker(home, Map.of());
        assertThat(broker(home, Map.of()).err).isEmpty();

        Files.setLastModifiedTime(Files.writeString(jar, "JAR"), time);
        assertThat(broker(home, Map.of()).err).contains("preparing quick starts");
        Files.setLastModifiedTime(jar, FileTime.fromMillis(time.toMillis() - 5000));
        assertThat(broker(home, Map.of()).err).contains("preparing quick starts");
        Files.writeString(home.resolve(OPTIONS), "-Xmx1g");
        assertThat(broker(home, Map.of()).err).contains("preparing quick starts");
    }

    @Test
    void theUsersCollectorAndArchiveReplaceOurs() throws Exception {
        Path home = unpacked("25");

        Ended ended = broker(home, Map.of("MINI_KAFKA_OPTS", "-XX:+UseG1GC -Xshare:off"));

        assertThat(ended.err).isEmpty();
        assertThat(ended.out)
                .contains(" -XX:-UseSerialGC -XX:+UseG1GC -Xshare:off -jar ")
                .doesNotContain("AOTCache");
    }

    @Test
    void aFolderThatCannotBeWrittenHasItsArchivesInTheCache() throws Exception {
        Path home = unpacked("25");
        Files.createFile(home.resolve(".build"));
        Path cache = folder.resolve("a cache");

        assertThat(broker(home, Map.of()).out).contains(" -jar ").doesNotContain("AOTCache");
        assertThat(broker(home, Map.of("MINI_KAFKA_CACHE", cache.toString())).out)
                .contains(" -XX:AOTCache=" + cache + "/.build/mini-kafka-broker-");
    }

    @Test
    void anArchiveThatIsNotAllThereIsMadeAnew() throws Exception {
        Path home = project(BUILDS);
        script("jdk/bin/java", SHARES);
        run(home.resolve("mini-kafka"), folder, tools(), "topics", "list");
        try (Stream<Path> files = Files.list(home.resolve(".build"))) {
            for (Path archive :
                    files.filter(file -> file.toString().endsWith(".jsa")).toList()) {
                Files.writeString(archive, "arch");
            }
        }

        Ended ended = run(home.resolve("mini-kafka"), folder, tools(), "topics", "list");

        assertThat(ended.err).contains("preparing quick starts");
        assertThat(ended.status).isZero();
    }

    @Test
    void theBrokerOfAKilledPreparationIsStopped() throws Exception {
        Path home = project(BUILDS);
        script("jdk/bin/java", SHARES);
        Path training = Files.createDirectories(home.toRealPath().resolve(".build/training"));
        Path data = Files.createFile(training.resolve("data"));
        Process left = new ProcessBuilder("tail", "-f", data.toString()).start(); // has its folder among its arguments
        try {
            Files.writeString(training.resolve("pid"), left.pid() + "\n");

            Ended ended = run(home.resolve("mini-kafka"), folder, tools(), "topics", "list");

            assertThat(ended.out).contains("SharedArchiveFile");
            await().until(() -> !left.isAlive());
        } finally {
            left.destroyForcibly();
        }
    }

    @Test
    void whereNoArchiveCanBeMadeItGoesWithoutAndDoesNotTryAgain() throws Exception {
        Path home = project(BUILDS);

        Ended first = run(home.resolve("mini-kafka"), folder, tools(), "topics", "list");
        Ended second = run(home.resolve("mini-kafka"), folder, tools(), "topics", "list");

        assertThat(first.err).contains("preparing quick starts");
        assertThat(second).isEqualTo(new Ended(0, first.out, ""));
        assertThat(second.out).doesNotContain("SharedArchiveFile");
    }

    @Test
    void whereItMayNotWriteItRunsWhatIsThereWithoutAnArchive() throws Exception {
        Path home = project(BUILDS);
        run(home.resolve("mini-kafka"), folder, tools(), "topics", "list");
        script("jdk/release", "another build of Java, for which there is no archive yet");
        Files.setPosixFilePermissions(home.resolve(".build"), PosixFilePermissions.fromString("r-xr-xr-x"));

        Ended ended = runAsNobody(home.resolve("mini-kafka"), "topics", "list");
        Files.setLastModifiedTime(
                Files.writeString(home.resolve("mini-kafka-common/A.java"), "class A {}"),
                FileTime.fromMillis(System.currentTimeMillis() + 5000));
        Ended older = runAsNobody(home.resolve("mini-kafka"), "topics", "list");

        assertThat(ended.err).isEmpty();
        assertThat(ended.out).endsWith(" topics list\n").doesNotContain("SharedArchiveFile");
        assertThat(older.err).startsWith("running an older build: the sources are newer, but ");
        assertThat(older.out).isEqualTo(ended.out);
    }

    @Test
    void whereItMayNotBuildItSaysSo() throws Exception {
        Path home = project(BUILDS);
        Files.writeString(home.resolve(".build"), "no folder");

        Ended ended = run(home.resolve("mini-kafka"), folder, tools(), "topics", "list");

        assertThat(ended.status).isEqualTo(1);
        assertThat(ended.err)
                .isEqualTo("mini-kafka: cannot write to " + home.toRealPath()
                        + "/.build, which is needed to build, once\n");
    }

    @Test
    void itSaysForWhomItWaitsAndGoesOnWhenThatProcessHasEnded() throws Exception {
        Path home = project(BUILDS);
        Process builds = new ProcessBuilder("sleep", "60").start();
        try {
            Files.createDirectory(home.resolve(".build"));
            Path holder = home.resolve(".build/holder");
            Files.createSymbolicLink(holder, Path.of(Long.toString(builds.pid())));
            Path err = folder.resolve("waiting");
            Process waits = start(List.of(home.resolve("mini-kafka").toString(), "topics", "list"), err);

            await().untilAsserted(() -> assertThat(err)
                    .content()
                    .isEqualTo("waiting for process " + builds.pid() + ", which builds here (if it does not, delete "
                            + holder.toRealPath(LinkOption.NOFOLLOW_LINKS) + ") ...\n"));
            builds.destroyForcibly().waitFor();

            assertThat(waits.waitFor()).isZero();
            assertThat(err).content().contains("building Mini Kafka");
            assertThat(Files.isSymbolicLink(holder)).isFalse();
        } finally {
            builds.destroyForcibly();
        }
    }

    @Test
    void whileAnotherProcessMakesTheArchiveItStartsWithout() throws Exception {
        Path home = project(BUILDS);
        run(home.resolve("mini-kafka"), folder, tools(), "topics", "list");
        script("jdk/release", "another build of Java, for which there is no archive yet");
        Files.createSymbolicLink(
                home.resolve(".build/holder"),
                Path.of(Long.toString(ProcessHandle.current().pid())));

        Ended ended = run(home.resolve("mini-kafka"), folder, tools(), "topics", "list");

        assertThat(ended.err).isEmpty();
        assertThat(ended.out).endsWith(" topics list\n").doesNotContain("SharedArchiveFile");
    }

    @Test
    void aProcessOfAnotherUserKeepsItsLock() throws Exception {
        Path home = project(BUILDS);
        run(home.resolve("mini-kafka"), folder, tools(), "topics", "list");
        script("jdk/release", "another build of Java, for which there is no archive yet");
        Files.setPosixFilePermissions(home.resolve(".build"), PosixFilePermissions.fromString("rwxrwxrwx"));
        Path holder = Files.createSymbolicLink(home.resolve(".build/holder"), Path.of("1")); // a process of root

        Ended ended = runAsNobody(home.resolve("mini-kafka"), "topics", "list");

        assertThat(ended.err).isEmpty();
        assertThat(ended.out).endsWith(" topics list\n").doesNotContain("SharedArchiveFile");
        assertThat(Files.readSymbolicLink(holder)).isEqualTo(Path.of("1"));
    }

    @Test
    void aFileInPlaceOfTheLockIsNamed() throws Exception {
        Path home = project(BUILDS);
        Files.createDirectory(home.resolve(".build"));
        Files.createFile(home.resolve(".build/holder"));

        Ended ended = run(home.resolve("mini-kafka"), folder, tools(), "topics", "list");

        assertThat(ended.status).isEqualTo(1);
        assertThat(ended.err)
                .isEqualTo("mini-kafka: cannot create " + home.toRealPath()
                        + "/.build/holder: the disk is full, or a file has this name\n");
    }

    @Test
    void logsAreDumpedByTheBrokersJar() throws Exception {
        Path home = project(BUILDS);

        Ended ended = run(home.resolve("mini-kafka"), folder, tools(), "dump-log", "--check", "a folder");

        assertThat(ended.status).isZero();
        assertThat(ended.out)
                .startsWith("java ")
                .endsWith("-jar " + home.toRealPath() + "/.build/mini-kafka-broker.jar dump-log --check a folder\n");
        assertThat(home.resolve("mvn-calls"))
                .content()
                .contains(
                        "-pl mini-kafka-broker,mini-kafka-cli,mini-kafka-quorum,mini-kafka-formats,mini-kafka-s3 -Dlint.skip -am");
    }

    @Test
    void aBuildShowsWhatItIsDoing() throws Exception {
        Path home = project(BUILDS.replaceFirst("\n", """

                echo '[INFO] Scanning for projects...'
                echo '[INFO] Downloading from central: https://example.org/a.pom'
                echo '[INFO] Downloading from central: https://example.org/b.pom'
                echo '[INFO] Building Mini Kafka: common 0.1.0-SNAPSHOT                  [1/2]'
                echo '[INFO] --- compiler:3.14.0:compile (default-compile) @ mini-kafka-common ---'
                echo '[INFO] Building Mini Kafka: broker 0.1.0-SNAPSHOT                  [2/2]'
                """));

        Ended ended = run(home.resolve("mini-kafka"), folder, tools(), "broker", "--broker-id", "1");

        assertThat(ended.status).isZero();
        assertThat(ended.err).isEqualTo("""
                        building Mini Kafka (once, about a minute) ...
                          downloading libraries (once) ...
                          1/2 Mini Kafka: common
                          2/2 Mini Kafka: broker
                        preparing quick starts (once, some seconds) ...
                        """);
    }

    @Test
    void aFailedBuildShowsItsEndAndWhereTheRestIs() throws Exception {
        Path home = project("#!/bin/sh\necho 'the compiler does not like it'\nexit 1\n");

        Ended ended = run(home.resolve("mini-kafka"), folder, tools(), "demo");

        assertThat(ended.status).isEqualTo(1);
        assertThat(ended.err).contains("the compiler does not like it", home.toRealPath() + "/.build/build.log");
        assertThat(home.resolve(".build/holder")).doesNotExist();
    }

    private Path project(String mvn) throws IOException {
        Path home = Files.createDirectory(folder.resolve("home folder"));
        script("jdk/bin/java", TELLS_ITS_ARGUMENTS);
        script("bin/mvn", mvn);
        for (String module :
                List.of("common", "wire", "wire-generator", "broker", "producer", "consumer", "admin", "cli")) {
            Files.createDirectory(home.resolve("mini-kafka-" + module));
        }
        Files.createDirectories(home.resolve(".mvn"));
        Files.createDirectories(home.resolve("config"));
        Files.createFile(home.resolve("config/logback.xml"));
        Files.copy(SCRIPT.resolveSibling(OPTIONS), home.resolve(OPTIONS));
        Files.createFile(home.resolve("pom.xml"));
        Files.copy(SCRIPT, home.resolve("mini-kafka"), StandardCopyOption.COPY_ATTRIBUTES);
        return home;
    }

    /** As from the archive: with jars, and without sources. */
    private Path unpacked(String javaVersion) throws IOException {
        Path home = project("").toRealPath();
        Files.delete(home.resolve("pom.xml"));
        Files.writeString(Files.createDirectory(home.resolve("lib")).resolve("mini-kafka-broker.jar"), "jar");
        script("jdk/bin/java", SHARES.replace("17.0.1", javaVersion));
        return home;
    }

    private Ended broker(Path home, Map<String, String> variables) throws IOException, InterruptedException {
        Map<String, String> environment = new HashMap<>(tools());
        environment.putAll(variables);
        return run(home.resolve("mini-kafka"), folder, environment, "broker");
    }

    private Map<String, String> tools() {
        return Map.of(
                "JAVA_HOME",
                folder.resolve("jdk").toString(),
                "PATH",
                folder.resolve("bin") + ":" + System.getenv("PATH"));
    }

    private Path script(String name, String text) throws IOException {
        Path file = folder.resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
        return file;
    }

    private Ended run(Path script, Path workingFolder, Map<String, String> environment, String... args)
            throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(script.toString()));
        command.addAll(List.of(args));
        Path out = Files.createTempFile(folder, "out", "");
        Path err = Files.createTempFile(folder, "err", "");
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(workingFolder.toFile())
                .redirectOutput(out.toFile())
                .redirectError(err.toFile());
        builder.environment().putAll(environment);
        int status = builder.start().waitFor();
        return new Ended(status, Files.readString(out, UTF_8), Files.readString(err, UTF_8));
    }

    /** Root may write everywhere, so it becomes another user. */
    private Ended runAsNobody(Path script, String... args) throws IOException, InterruptedException {
        if (!System.getProperty("user.name").equals("root")) {
            return run(script, folder, tools(), args);
        }
        Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxr-xr-x"));
        List<String> command =
                new ArrayList<>(List.of("--reuid=65534", "--regid=65534", "--clear-groups", script.toString()));
        command.addAll(List.of(args));
        return run(Path.of("/usr/bin/setpriv"), folder, tools(), command.toArray(String[]::new));
    }

    private Process start(List<String> command, Path err) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(err.toFile());
        builder.environment().putAll(tools());
        return builder.start();
    }
}
