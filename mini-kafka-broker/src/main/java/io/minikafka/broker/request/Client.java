package io.minikafka.broker.request;

import io.minikafka.broker.connection.ClientName;
import io.minikafka.broker.connection.ListenerPolicy;
import io.minikafka.broker.connection.ListenerScope;
import io.minikafka.broker.connection.LoopShare;
import io.minikafka.broker.connection.Peer;
import io.minikafka.broker.group.model.MemberConnection;
import io.minikafka.broker.overload.Busy;
import io.minikafka.broker.overload.ClientKey;
import io.minikafka.broker.security.Access;
import io.minikafka.broker.security.Quotas;
import io.netty.channel.Channel;
import io.netty.util.concurrent.EventExecutor;
import io.netty.util.concurrent.Future;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Who sends requests: a connection, or one request over HTTP. {@link InFlight} schedules its requests.
 *
 * <p>Threads: the channel's event loop owns everything, unless a method says something else; {@link #onLoop}, {@link #later} and
 * the methods of {@link MemberConnection} are for any thread.
 */
public final class Client implements MemberConnection {
    private static final Logger LOG = LoggerFactory.getLogger(Client.class);

    /** Sends notifications to the client. On the event loop. */
    @FunctionalInterface
    public interface Notifier {
        /** For clients that get no notifications: they learn of a change with their next heartbeat. */
        Notifier NONE = (groupId, memberId) -> {};

        void groupChanged(String groupId, String memberId);
    }

    private final Channel channel;
    private final Peer peer;
    private final boolean keptOpen;
    private final boolean provedBroker;
    private final boolean trustsNames;
    private final ListenerScope scope;
    private final Notifier notifier;
    private final LoopShare loopShare;
    private final Queue<Runnable> woken = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean waking = new AtomicBoolean(); // whether a task will look at them
    private final InFlight inFlight;
    private volatile Access access; // written on the event loop
    private boolean mustLogIn;
    private ClientLogin login; // null until it is needed
    private Throttle throttle; // null unless there were quotas
    private int throttleMs;
    volatile int maxReadBytes = Integer.MAX_VALUE; // written by its throttle
    private ClientName name = ClientName.UNKNOWN;
    private long requestBytes;

    private Client(Channel channel, Peer peer, boolean keptOpen, Notifier notifier, LoopShare loopShare) {
        this.channel = channel;
        this.peer = peer;
        this.inFlight = new InFlight(channel, loopShare);
        this.access = peer.initialAccess();
        this.mustLogIn = peer.mustLogIn();
        this.scope = peer.scope();
        this.provedBroker = access.isBroker();
        this.trustsNames = peer.isTrusted();
        this.loopShare = loopShare;
        this.keptOpen = keptOpen;
        this.notifier = notifier;
    }

    /** A client that sends all its requests on this connection. */
    public static Client ofConnection(Channel channel, Peer peer, Notifier notifier) {
        return ofConnection(channel, peer, notifier, LoopShare.of(channel));
    }

    static Client ofConnection(Channel channel, Peer peer, Notifier notifier, LoopShare loopShare) {
        return new Client(channel, peer, true, notifier, loopShare);
    }

    /** A client over HTTP: it may send each request on another connection, and its {@code User-Agent} names it. */
    public static Client ofRequest(Channel channel, Peer peer, LoopShare loopShare) {
        return new Client(channel, peer, false, Notifier.NONE, loopShare);
    }

    void assertOnLoop() {
        assert channel.eventLoop().inEventLoop() : "on " + Thread.currentThread() + ", not on the client's event loop";
    }

    public EventExecutor loop() {
        return channel.eventLoop();
    }

    /** Its time on the event loop. */
    public LoopShare loopShare() {
        return loopShare;
    }

    /**
     * Whether the reading that another thread does for it now may take long. If not, and it would, it has to throw a
     * {@link YieldException}. On that thread.
     */
    public boolean mayTakeLong() {
        return loopShare.readCost().isLong();
    }

    /** The connection on which the client sends its requests; over HTTP, the one of this request. */
    public Channel channel() {
        return channel;
    }

    /** The broker's address as this client reached it. */
    public InetSocketAddress localAddress() {
        return (InetSocketAddress) channel.localAddress();
    }

    /** Where it has connected. On any thread. */
    public ListenerPolicy listener() {
        return peer.listener();
    }

    /** Whether its listener has logins. */
    public boolean mayLogIn() {
        return peer.mayLogIn();
    }

    public SocketAddress remoteAddress() {
        return channel.remoteAddress();
    }

    /** Who the client is, and what it may do: {@code User:ANONYMOUS} until it has logged in. */
    @Override
    public Access access() {
        return access;
    }

    /** Whether the client may do nothing but log in. */
    public boolean mustLogIn() {
        assertOnLoop();
        return mustLogIn;
    }

    /** See {@link Peer#scope}. */
    public ListenerScope scope() {
        return scope;
    }

    /** How it logs in. */
    public ClientLogin login() {
        assertOnLoop();
        if (login == null) {
            login = new ClientLogin(this);
        }
        return login;
    }

    /** The client has proved who it is. */
    public void loggedIn(Access proved) {
        assertOnLoop();
        access = proved;
        mustLogIn = false;
    }

    /** The login does not count any more. What has come and is not served yet is refused. */
    void loggedOut() {
        assertOnLoop();
        mustLogIn = true;
    }

    /** The client has told its name. A request that tells nothing leaves the name as it is. */
    public void named(ClientName clientName) {
        if (clientName.name().isPresent() || clientName.version().isPresent()) {
            name = clientName;
            if (keptOpen) { // the connection of an HTTP client is named by its User-Agent
                peer.named(clientName);
            }
        }
    }

    /** The name that the client has told; empty if it has not. */
    public Optional<String> name() {
        return name.name();
    }

    /** By which quotas know it; empty if it has not told its name. */
    String id() {
        return name.id();
    }

    /** See {@link ClientName#alias}. */
    Optional<String> alias() {
        return name.alias();
    }

    /**
     * Whether it is another broker of the cluster, for itself or for its own clients, whose quotas count there. In a cluster that is
     * open for everybody, nobody has to prove it.
     */
    public boolean isBroker() {
        return provedBroker || (trustsNames && name.claimsBroker());
    }

    /** Runs {@code task} on the event loop, at once if that is the calling thread. */
    public void onLoop(Runnable task) {
        if (channel.eventLoop().inEventLoop()) {
            task.run();
        } else {
            later(task);
        }
    }

    /**
     * Sends a finished answer with {@code task}, on the event loop. The task does not wait for the client's time slice: thousands of waiting
     * answers would fill the memory.
     */
    public void onLoopNow(Runnable task) {
        if (channel.eventLoop().inEventLoop()) {
            task.run();
        } else {
            execute(() -> loopShare.runNow(task));
        }
    }

    /** Runs {@code task} on the event loop, after the task that runs there now, and in a time slice of this client. */
    public void later(Runnable task) {
        execute(() -> loopShare.run(task));
    }

    /** The same for what one append wakes. If that is much, it is done together, and the answers leave together. On any thread. */
    void wake(Runnable task) {
        woken.add(task);
        if (!waking.getAndSet(true)) {
            execute(() -> {
                waking.set(false);
                loopShare.runAll(woken);
            });
        }
    }

    private void execute(Runnable task) {
        if (!Busy.offer(channel.eventLoop(), task)) {
            LOG.debug("The network has ended before an answer to {}", channel.remoteAddress());
        }
    }

    /** The same after some time. */
    public Future<?> later(Runnable task, long delayNanos) {
        return schedule(() -> loopShare.run(task), delayNanos);
    }

    /** Runs {@code task} on the event loop after some time, even if the client has no time left. On any thread. */
    Future<?> schedule(Runnable task, long delayNanos) {
        try {
            return channel.eventLoop().schedule(task, delayNanos, TimeUnit.NANOSECONDS);
        } catch (RejectedExecutionException e) {
            return channel.eventLoop().newFailedFuture(e); // the network has ended
        }
    }

    /** A request of so many bytes on the wire is served next: to be called by the protocol. */
    public void requested(long bytes) {
        requestBytes = bytes;
    }

    /** The size on the wire of the request that is served now. */
    public long requestBytes() {
        return requestBytes;
    }

    /** Applies quotas to it. */
    Throttle throttle(Quotas quotas) {
        assertOnLoop();
        if (throttle == null) {
            throttle = new Throttle(this, quotas);
            inFlight.throttledBy(throttle);
        }
        return throttle;
    }

    boolean hasThrottle() {
        return throttle != null;
    }

    /** What its quota allows for one response, beyond the first batch or record. On any thread. */
    public int maxReadBytes() {
        return isBroker() ? Integer.MAX_VALUE : maxReadBytes; // a default quota has applied until a broker named itself
    }

    void throttleMs(int afterThisAnswer) {
        throttleMs = afterThisAnswer;
    }

    /** How long it should wait after the answer that is written now, because its quotas are used up. */
    public int throttleMs() {
        return throttleMs;
    }

    /** An answer in JSON of so many bytes was written: to be called by the protocol. */
    public void written(long bytes) {
        if (throttle != null) {
            throttle.written(bytes);
        }
    }

    /** Whether its next request has to wait for the result of its login. */
    boolean isLoggingIn() {
        return login != null && login.isChecking();
    }

    /** Its requests that are not answered yet. */
    public InFlight inFlight() {
        assertOnLoop();
        return inFlight;
    }

    @Override
    public String host() {
        return ClientKey.hostOf(channel.remoteAddress());
    }

    @Override
    public boolean isKeptOpen() {
        return keptOpen;
    }

    @Override
    public boolean isOpen() {
        return channel.isActive();
    }

    /** Whether the broker would not notice now if the client had disconnected. On any thread. */
    boolean mayHaveGone() {
        return peer.isAhead() && !isBroker();
    }

    /** Closes the connection at once, also with TLS. The broker treats the client as one that has gone. */
    void disconnect(String reason) {
        assertOnLoop();
        peer.closing(reason);
        channel.unsafe().close(channel.voidPromise());
    }

    @Override
    public void groupChanged(String groupId, String memberId) {
        onLoop(() -> {
            if (channel.isActive()) {
                notifier.groupChanged(groupId, memberId);
            }
        });
    }
}
