package io.namesrv.server.simulation;

import io.namesrv.server.simulation.SimulatedGroup.Kind;
import io.namesrv.server.support.Request;
import io.namesrv.server.support.TestBroker;

/** A request of a broker, as data for the model and as a frame for the server. */
record Message(Type type, Kind group, TestBroker sender, Request request) {
    enum Type {
        REGISTRATION,
        HEARTBEAT,
        UNREGISTRATION
    }
}
