package sensornet.replication.net;

import java.io.IOException;
import java.net.NetworkInterface;
import java.net.SocketException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sensornet.base.Threads;

/**
 * Checks once a second whether the bound address still exists. Sockets do not report that it is gone; they only fall
 * silent. This has its own thread, because a check may ask a name service, and binding again takes time.
 *
 * <p>An address that exists is kept, whatever other addresses the interface gets. There is one exception: a peer that is
 * alone moves to the address that a start would choose now, such as the IPv4 address that DHCP brought late.
 */
public final class AddressWatch implements AutoCloseable {
    private static final long LOOK_EVERY_MS = 1_000;
    /** Seconds that an address without a possible substitute may be gone, while its interface has a link, until advice is given. */
    private static final int GRACE = 15;
    /** Checks with the same result before this peer moves: an interface changes in steps. */
    private static final int TIMES = 2;
    /** The same for a move from IPv4 to IPv6, where no other peer is: DHCP gets time to bring another IPv4 address. */
    private static final int TIMES_LESSER = 10;
    private static final Logger LOG = LoggerFactory.getLogger(AddressWatch.class);

    /** What is bound. Called on the watch's thread. */
    public interface Bound {
        /**
         * Binds everything again, or only the broadcasts if nothing but the broadcast address has changed.
         *
         * @throws IOException one line; nothing has changed, and the watch tries again in a second
         */
        void moveTo(BindAddress next) throws IOException;

        /** Whether no other peer is in this one's view. */
        boolean isAlone();

        /** The address seems to be gone for good; one line, once. The watch goes on until it is closed. */
        void giveUp(String reason);
    }

    private final String text;
    private final Bound bound;
    private boolean followsInterface;
    private final Thread thread = new Thread(this::run, "address-watch");
    private BindAddress current;
    private String nic;
    /** The next address, and how many checks in a row have found it. */
    private BindAddress seen;
    private int times;
    /** In checks, not in time: a process that was paused has missed nothing. */
    private int missed;
    private String told;
    private volatile String trouble;
    private volatile boolean closed;

    /**
     * @param text of {@code --bind}
     * @param current the address it stands for; {@link BindAddress#NOWHERE} if it has none yet
     */
    public AddressWatch(String text, BindAddress current, Bound bound) {
        this.text = text;
        this.current = current;
        this.bound = bound;
        this.followsInterface = nic(text) != null || Interfaces.exists(text);
        this.nic = followsInterface ? text : nameOf(current);
        this.trouble = current == BindAddress.NOWHERE ? "no address yet for --bind " + text : null;
        thread.setDaemon(true);
    }

    public void start() {
        thread.start();
    }

    /** Null while the address is there, otherwise one line that says what is wrong. Any thread. */
    public String trouble() {
        return trouble;
    }

    private void run() {
        while (!closed && Threads.sleep(LOOK_EVERY_MS)) {
            try {
                look();
            } catch (SocketException e) {
                LOG.debug("the network interfaces cannot be read", e);
            } catch (RuntimeException | OutOfMemoryError e) { // "unable to create native thread": the next check may find one
                LOG.error("checking the address failed", e);
            }
        }
    }

    private void look() throws SocketException {
        BindAddress next;
        try {
            NetworkInterface holder = holder();
            next = holder != null ? better(BindAddress.at(current.address(), holder)) : another();
        } catch (NetException e) {
            seen = null;
            missing(e.getMessage());
            return;
        }
        if (next.equals(current)) {
            seen = null;
            fine();
            return;
        }
        times = next.equals(seen) ? times + 1 : 1;
        seen = next;
        boolean lesser = Interfaces.kind(next.address()) > Interfaces.kind(current.address());
        if (times >= (lesser && current != BindAddress.NOWHERE ? TIMES_LESSER : TIMES)) {
            move(next);
        } else if (holder() == null) {
            trouble = gone() + "; the new address is " + next.address().getHostAddress();
        }
    }

    /** The interface that has the address; null if it is gone. Java lists all interfaces for each such question, so a usual look asks once. */
    private NetworkInterface holder() throws SocketException {
        return current == BindAddress.NOWHERE ? null : NetworkInterface.getByInetAddress(current.address());
    }

    private BindAddress another() throws NetException {
        if (followsInterface && nic(text) == null && !Interfaces.exists(text)) {
            throw new NetException("interface " + text + " is gone"); // do not look it up as a host name
        }
        return BindAddress.find(text);
    }

    private BindAddress better(BindAddress present) throws NetException {
        // No address is better than one of kind 0.
        if (!followsInterface || Interfaces.kind(present.address()) == 0 || !bound.isAlone() || nic(text) == null) {
            return present;
        }
        try {
            BindAddress found = BindAddress.find(text);
            return Interfaces.kind(found.address()) < Interfaces.kind(present.address()) ? found : present;
        } catch (NoAddressYet e) {
            return present; // the address has moved to a bridge, and all sockets with it
        }
    }

    private String gone() {
        return current == BindAddress.NOWHERE ? "there was no address yet for --bind " + text
                : "the address " + current.address().getHostAddress() + " is gone from " + (nic == null ? "this machine" : nic);
    }

    private void fine() {
        if (trouble != null) {
            LOG.info("{} is back", current.address().getHostAddress());
            trouble = null;
            told = null;
        }
        missed = 0;
    }

    private void missing(String why) throws SocketException {
        if (current == BindAddress.NOWHERE) {
            trouble = why + Adapter.adviceInsteadOf(text); // already logged at the start
        } else {
            trouble = gone() + Adapter.adviceInsteadOf(text);
            tell(gone() + (followsInterface ? "; waiting for another one, and still taking readings"
                    : "; waiting for it to come back, and still taking readings"));
        }
        // Without a link some systems remove the address, and add it again with the link.
        missed = current == BindAddress.NOWHERE || hasNoLink() ? 0 : missed + 1;
        if (!followsInterface && missed == GRACE) {
            bound.giveUp(gone() + " for " + GRACE + "s: use --bind with an address that stays, or with the interface, whose"
                    + " address is followed (--bind " + (nic == null ? "eth0" : nic) + ")");
        }
    }

    private void move(BindAddress next) {
        try {
            bound.moveTo(next);
        } catch (IOException e) {
            trouble = "cannot change from " + current.address().getHostAddress() + " to "
                    + next.address().getHostAddress() + ": " + e.getMessage();
            tell(trouble + "; trying again every second");
            return;
        }
        if (!next.address().equals(current.address())) {
            next.explain(text);
        }
        current = next;
        followsInterface |= nic(text) != null; // an adapter may have been plugged in since the start
        nic = followsInterface ? text : nameOf(next);
        seen = null;
        missed = 0;
        trouble = null;
        told = null;
    }

    private void tell(String line) {
        if (!line.equals(told)) {
            told = line;
            LOG.warn("{}", line);
        }
    }

    private boolean hasNoLink() throws SocketException {
        NetworkInterface there = nic == null ? null : nic(nic);
        return there != null && !there.isUp();
    }

    private static NetworkInterface nic(String name) {
        try {
            return NetworkInterface.getByName(name);
        } catch (SocketException e) {
            return null;
        }
    }

    private static String nameOf(BindAddress address) {
        if (address == BindAddress.NOWHERE) {
            return null;
        }
        try {
            NetworkInterface there = NetworkInterface.getByInetAddress(address.address());
            return there == null ? null : there.getName();
        } catch (SocketException e) {
            return null;
        }
    }

    /** Does not wait for a check that is under way. */
    @Override
    public void close() {
        closed = true;
        thread.interrupt();
    }
}
