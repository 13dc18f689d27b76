package io.minikafka.admin;

import io.minikafka.common.api.DescribeGroups;
import java.util.List;

/** A part of the topology of a streams group, with its topics and tasks. Immutable. */
public final class StreamsSubtopology {
    private final DescribeGroups.Subtopology told;
    private final List<StreamsTask> tasks;

    StreamsSubtopology(DescribeGroups.Subtopology told) {
        this.told = told;
        this.tasks = Values.list(told.tasks, task -> new StreamsTask(told.subtopologyId, task));
    }

    public String subtopologyId() {
        return told.subtopologyId;
    }

    /** The topics that it reads, except for repartition topics. */
    public List<String> sourceTopics() {
        return told.sourceTopics;
    }

    /** The repartition topics that it reads. */
    public List<String> repartitionSourceTopics() {
        return told.repartitionSourceTopics;
    }

    /** The repartition topics that it writes. */
    public List<String> repartitionSinkTopics() {
        return told.repartitionSinkTopics;
    }

    public List<String> changelogTopics() {
        return told.changelogTopics;
    }

    /** Can be empty or incomplete while a source topic is missing. */
    public List<StreamsTask> tasks() {
        return tasks;
    }

    @Override
    public String toString() {
        return "subtopology " + subtopologyId() + ", " + tasks.size() + " tasks";
    }
}
