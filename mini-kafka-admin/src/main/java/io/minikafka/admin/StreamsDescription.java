package io.minikafka.admin;

import io.minikafka.common.api.DescribeGroups;
import java.util.List;

/** The part of a {@link GroupDescription} that only a streams group has. Immutable. */
public final class StreamsDescription {
    private final List<StreamsStatus> status;
    private final List<StreamsProcess> processes;
    private final List<StreamsSubtopology> subtopologies;

    StreamsDescription(DescribeGroups.Streams streams) {
        this.status = Values.list(streams.status, StreamsStatus::new);
        this.processes = Values.list(streams.processes, StreamsProcess::new);
        this.subtopologies = Values.list(streams.subtopologies, StreamsSubtopology::new);
    }

    /** What the group waits for; usually empty. A group without members still reports the topics that would stop its application. */
    public List<StreamsStatus> status() {
        return status;
    }

    public List<StreamsProcess> processes() {
        return processes;
    }

    public List<StreamsSubtopology> subtopologies() {
        return subtopologies;
    }

    @Override
    public String toString() {
        return subtopologies.size() + " subtopologies, " + processes.size() + " processes, status " + status;
    }
}
