package io.minikafka.nativeinput;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;

/** The files of several jars. Of two files with one name, the first counts, as on a class path. Lists of services are joined. */
final class MergedJar {
    private static final String SERVICES = "META-INF/services/";

    private static final Pattern LEFT_OUT = Pattern.compile(String.join(
            "|",
            ".*/",
            // The command native-image would obey the options of libraries, and the assembled builder would not.
            "META-INF/native-image/(?!io\\.minikafka/|.*epoll/jni-config).*",
            // The classes for Java 22 and newer use the foreign memory API.
            "META-INF/versions/(2[2-9]|[3-9]\\d)/.*",
            ".*module-info\\.class",
            // The C libraries of other platforms, and Ratis's copy of epoll.
            ".*\\.(dll|dylib|jnilib|a)",
            "(?!.*[lL]inux/(amd64|x86_64)/|.*/libnetty_transport_native_epoll_x86_64).*\\.so"));

    /** The builder itself includes the services that the code asks for. */
    private static final Pattern NO_RESOURCE = Pattern.compile(
            ".*\\.class|META-INF/(maven/|native-image/|services/|proguard/|MANIFEST|.*LICENSE|NOTICE).*");

    private final Map<String, byte[]> files = new LinkedHashMap<>();

    void add(Path jar) throws IOException {
        try (ZipFile zip = new ZipFile(jar.toFile())) {
            for (ZipEntry entry : Collections.list(zip.entries())) {
                if (!LEFT_OUT.matcher(entry.getName()).matches()) {
                    put(entry.getName(), zip.getInputStream(entry).readAllBytes());
                }
            }
        }
    }

    void put(String name, byte[] content) {
        files.merge(name, content, (first, second) -> name.startsWith(SERVICES) ? joinLines(first, second) : first);
    }

    private static byte[] joinLines(byte[] first, byte[] second) {
        return (new String(first, UTF_8) + "\n" + new String(second, UTF_8))
                .lines()
                .distinct()
                .collect(Collectors.joining("\n", "", "\n"))
                .getBytes(UTF_8);
    }

    List<byte[]> classes() {
        return files.keySet().stream()
                .filter(name -> name.endsWith(".class") && !name.startsWith("META-INF/"))
                .map(files::get)
                .toList();
    }

    /** The files that the executable must be able to read. */
    List<String> resources() {
        return files.keySet().stream()
                .filter(name -> !NO_RESOURCE.matcher(name).matches())
                .toList();
    }

    void write(Path jar) throws IOException {
        try (ZipOutputStream out = new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(jar)))) {
            out.setLevel(Deflater.NO_COMPRESSION);
            for (Map.Entry<String, byte[]> file : files.entrySet()) {
                out.putNextEntry(new ZipEntry(file.getKey()));
                out.write(file.getValue());
            }
        }
    }
}
