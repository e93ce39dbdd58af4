package sensornet.monitor.notify.delivery;

import java.util.Optional;
import sensornet.monitor.notify.message.ChannelTraits;
import sensornet.monitor.notify.message.Errand;

/**
 * Listens for taps on notification buttons. For each topic with buttons, one host keeps a stream open, because polling would use up the
 * request allowance that alarms need.
 */
final class ButtonListenerTask implements BackgroundTask {
    @Override
    public String key(ChannelSpec spec, ChannelTraits traits) {
        return traits.hasButtons() ? "buttons " + traits.target() : null;
    }

    @Override
    public String name() {
        return SendProblem.LISTENING;
    }

    @Override
    public boolean hasWork(ChannelState channel, ChannelTraits traits, DeliveryState state, long now) {
        return true;
    }

    @Override
    public Optional<Errand> next(LocalChannel local, DeliveryState state, StepTimer timer) {
        return Optional.of(new Errand.Listen());
    }
}
