package io.namesrv.server;

import io.namesrv.server.access.NamesrvAccessControl;
import io.namesrv.server.event.Event;
import io.namesrv.server.event.EventDetails;
import io.namesrv.server.event.EventType;
import io.namesrv.server.snapshot.RouteSnapshotManager;
import java.util.List;

/** Gives the tests of other packages access to the components of a running server. */
public record ServerInternals(NamesrvController controller) {

    public RouteSnapshotManager snapshots() {
        return controller.state.snapshots();
    }

    public NamesrvAccessControl access() {
        return controller.remoting.access();
    }

    public boolean isReady() {
        return controller.context.readinessState().isReady();
    }

    /** Calls the listener after each change of the route tables, on the thread that made the change. */
    public void onRouteChange(Runnable listener) {
        controller.routeModule.changePublisher().addListener((change, origin) -> listener.run());
    }

    /** Returns the recorded events of one kind. */
    public List<EventDetails> events(EventType kind) {
        return controller.context.eventLog().after(0, Integer.MAX_VALUE).stream()
                .map(Event::details)
                .filter(details -> details.kind() == kind)
                .toList();
    }

    /** Scans for expired brokers. */
    public void scanNow() {
        controller.monitors.scanner().run();
    }

    public long scanAgeMillis() {
        return controller.monitors.watchdog().ageMillis();
    }

    /** Updates the clock for broker timeouts, as the timer of the server does. */
    public void tick() {
        controller.monitors.pauseMonitor().run();
    }

    public long pauses() {
        return controller.context.clock().read().pauses();
    }

    /** Makes the server behave as it does while memory is low. */
    public void setMemoryPressure(boolean low) {
        controller.context.executors().bulk().setShedding(low);
    }
}
