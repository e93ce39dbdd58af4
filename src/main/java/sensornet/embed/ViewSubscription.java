package sensornet.embed;

import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import sensornet.embed.EmbeddedPeer.Membership;

/** Gives one listener the newest view whenever it differs from the last one that the listener got. */
final class ViewSubscription extends ListenerThread<Membership> {
    private final ViewChanges views;
    private volatile Membership delivered = ViewChanges.NONE;

    ViewSubscription(ViewChanges views, Consumer<? super Membership> listener) {
        super("on-view", listener::accept);
        this.views = views;
    }

    @Override
    void follow() {
        while (!isClosed()) {
            try {
                Membership view = views.awaitChange(delivered, this::isClosed);
                deliver(view);
                delivered = view;
            } catch (InterruptedException e) {
                // The program has interrupted this thread after its listener had returned.
            }
        }
    }

    @Override
    void wake() {
        views.wake();
    }

    @Override
    BooleanSupplier caughtUp() {
        return () -> delivered.equals(views.newest());
    }
}
