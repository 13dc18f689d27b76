package io.minikafka.it.copies;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;

/** The real programs. None deletes what its target has. */
enum CopyTool {
    CP("cp -a \"$1\"/. \"$2\""),
    TAR("tar -C \"$1\" -cf - . | tar -C \"$2\" -xf -"),
    /** The test is faster than the whole seconds that rsync compares by default. */
    RSYNC("rsync -a --modify-window=-1 \"$1\"/ \"$2\"");

    private final String script;

    CopyTool(String script) {
        this.script = script;
    }

    /** @param mayFail whether files may vanish, which the programs report */
    void copy(Path source, Path target, boolean mayFail) throws Exception {
        Files.createDirectories(target);
        Process process = new ProcessBuilder("sh", "-c", script, "sh", source.toString(), target.toString())
                .inheritIO()
                .start();
        assertThat(process.waitFor()).as(script).matches(status -> status == 0 || (mayFail && status < 126));
    }
}
