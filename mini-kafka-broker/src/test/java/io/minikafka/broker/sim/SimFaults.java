package io.minikafka.broker.sim;

import io.minikafka.broker.cluster.controller.ControllerRequest.ElectUnclean;
import io.minikafka.broker.cluster.controller.ControllerRequest.ReassignPartition;
import io.minikafka.broker.cluster.controller.ControllerRequest.RemoveBroker;
import io.minikafka.broker.cluster.controller.DataLoss;
import io.minikafka.common.TopicPartition;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** What goes wrong in a cluster, and what administrators do meanwhile. */
final class SimFaults {
    private final ClusterSimulation world;
    private final int betweenMs;
    private final boolean losesPower;
    private boolean ended;

    SimFaults(ClusterSimulation world) {
        this.world = world;
        betweenMs = 50 + world.random.nextInt(1_000);
        losesPower = world.chance(2);
    }

    void begin() {
        if (!ended) {
            happen(world.brokers.get(world.random.nextInt(world.brokers.size())));
            world.after(world.random.nextInt(betweenMs), this::begin);
        }
    }

    private void happen(SimBroker broker) {
        switch (world.random.nextInt(13)) {
            case 0, 1, 2 -> restart(broker, broker::kill);
            case 3 -> restart(broker, losesPower ? broker::losePower : broker::kill);
            case 4 -> {
                if (losesPower && world.chance(3)) {
                    world.brokers.forEach(each -> restart(each, each::losePower));
                }
            }
            case 5 -> {
                if (losesPower && world.chance(3)) {
                    restart(broker, broker::loseDisk);
                }
            }
            case 6 -> {
                broker.freeze();
                world.after(duration(), broker::thaw);
            }
            case 7 -> {
                broker.stop();
                world.after(duration(), broker::start);
            }
            case 8, 9, 10 -> cut(broker);
            case 11 -> move(broker);
            default -> {
                if (world.chance(3)) {
                    broker.askController(new RemoveBroker(broker.id, DataLoss.ACCEPTED), (refusal, version) -> {});
                } else if (losesPower) {
                    somePartition(broker)
                            .ifPresent(id -> broker.askController(new ElectUnclean(id), (refusal, version) -> {}));
                }
            }
        }
    }

    /** A leader proposes a new member of the ISR. Before the controller hears that, the member may lose what it has copied. */
    void proposes(SimBroker leader, SimBroker member) {
        SimController controller = world.quorum.controller();
        if (losesPower && controller != null && world.fails(10)) {
            world.network.stall(leader.id, controller.broker.id, 50 + world.random.nextInt(300));
            member.losePower();
            world.after(world.random.nextInt(20), member::start);
        }
    }

    private Optional<TopicPartition> somePartition(SimBroker asked) {
        List<TopicPartition> partitions = new ArrayList<>();
        asked.image().topics().values().forEach(topic -> partitions.addAll(topic.partitions()));
        Collections.shuffle(partitions, world.random);
        return partitions.stream().findFirst();
    }

    private void move(SimBroker asked) {
        List<Integer> target = new ArrayList<>(asked.image().brokers().keySet());
        Collections.shuffle(target, world.random);
        somePartition(asked).ifPresent(id -> {
            List<Integer> before = asked.image()
                    .existing(id.topic())
                    .replicas()
                    .get(id.partition())
                    .replicas();
            move(asked, id, target.subList(0, 1 + world.random.nextInt(target.size())));
            if (world.fetchesComeLate) { // those of a replica that was deleted meanwhile, and is there again
                world.after(world.random.nextInt(200), () -> move(asked, id, before));
            }
        });
    }

    private static void move(SimBroker asked, TopicPartition id, List<Integer> target) {
        asked.askController(new ReassignPartition(id, target, true), (refusal, version) -> {});
    }

    private long duration() {
        return world.random.nextInt(world.chance(3) ? 3_000 : 300);
    }

    private void restart(SimBroker broker, Runnable end) {
        end.run();
        world.after(duration(), broker::start);
    }

    private void cut(SimBroker broker) {
        boolean out = !world.chance(4);
        boolean in = !out || !world.chance(4);
        boolean one = world.chance(3);
        SimBroker only = world.brokers.get(world.random.nextInt(world.brokers.size()));
        world.trace(() -> "broker " + broker.id + " is cut off");
        for (SimBroker other : world.brokers) {
            if (!one || other == only) {
                if (out) {
                    world.network.cut(broker.id, other.id);
                }
                if (in) {
                    world.network.cut(other.id, broker.id);
                }
            }
        }
        world.after(duration(), world.network::heal);
    }

    void end() {
        ended = true;
        world.network.heal();
        world.brokers.forEach(broker -> {
            broker.thaw();
            broker.start();
        });
    }
}
