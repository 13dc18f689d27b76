package io.minikafka.broker;

import io.minikafka.broker.clock.TestClock;
import io.minikafka.broker.config.CommandLineOptions;
import io.minikafka.broker.storage.FileSystem;
import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;

/** Runs a broker whose clock is ahead by the days in the first argument. The other arguments are the broker's. */
public final class ShiftedClockMain {
    private ShiftedClockMain() {}

    public static void main(String[] args) throws IOException {
        TestClock clock = TestClock.ticking();
        clock.moveWallClock(Duration.ofDays(Integer.parseInt(args[0])));
        String[] options = Arrays.copyOfRange(args, 1, args.length);
        Broker broker = Broker.start(CommandLineOptions.parse(options).config(), FileSystem.local(), clock);
        Runtime.getRuntime().addShutdownHook(new Thread(broker::close));
        broker.watch().join();
    }
}
