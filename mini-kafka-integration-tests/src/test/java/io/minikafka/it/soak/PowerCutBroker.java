package io.minikafka.it.soak;

import io.minikafka.broker.clock.BrokerClock;
import io.minikafka.broker.disk.PowerLossDisk;
import io.minikafka.it.TestBroker;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;

/**
 * {@code PowerCutBroker SEED DISK AFTER [KEY=VALUE...]}: a broker on a {@link PowerLossDisk} in the folder DISK. It prints a line when
 * it runs. Any input cuts the power: the process leaves in the folder AFTER what has survived, and ends.
 */
public final class PowerCutBroker {
    private PowerCutBroker() {}

    public static void main(String[] args) {
        try {
            PowerLossDisk disk = new PowerLossDisk(Long.parseLong(args[0]), Path.of(args[1]));
            String[] settings = Arrays.copyOfRange(args, 3, args.length);
            TestBroker.start(disk, BrokerClock.system(), disk.root().resolve("data"), settings);
            System.out.println("ready");
            if (System.in.read() >= 0) {
                disk.cut(Path.of(args[2]));
            }
        } catch (IOException | RuntimeException e) {
            e.printStackTrace();
            Runtime.getRuntime().halt(1);
        }
        Runtime.getRuntime().halt(0);
    }
}
