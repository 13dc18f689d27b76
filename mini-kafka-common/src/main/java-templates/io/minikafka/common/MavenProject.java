package io.minikafka.common;

/** Values of the POM, which Maven fills in. */
final class MavenProject {
    static final String VERSION = "${project.version}";

    private MavenProject() {}
}
