package io.minikafka.broker.feature.mirror;

/** Something that a mirror has not copied from the source's schema registry. */
public record SchemaProblem(Kind kind, String text) {
    private static final String CLASH_REMEDY =
            "if no record here needs it, delete it permanently here to have it copied;"
                    + " an id that it has used for another schema then needs mini-kafka schemas import --force";

    /** Only a warning lets a promotion go on. A clash is a subject that has other versions here. */
    public enum Kind {
        WARNING,
        OBSTACLE,
        CLASH
    }

    void addTo(SyncProblems problems) {
        if (kind == Kind.WARNING) {
            problems.warnings.add(text);
        } else {
            problems.obstacle(text, kind == Kind.CLASH ? CLASH_REMEDY : "");
        }
    }
}
