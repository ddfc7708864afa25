package io.namesrv.server.route.liveness;

import io.namesrv.core.data.Registration;
import java.util.OptionalLong;

/** Reports when the other name servers have heard from a broker. No method waits for a peer. */
public interface PeerContacts {
    /** Returns the latest contact that the polls have shown, on the clock for broker timeouts. */
    OptionalLong lastContact(Registration.Broker broker);

    /** Starts a poll of the peers in addition to the regular ones. */
    void pollSoon();
}
