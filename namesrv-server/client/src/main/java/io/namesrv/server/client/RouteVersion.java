package io.namesrv.server.client;

/**
 * The version of a topic's route at one server. Pass this version to the next query. A version is valid only for the
 * server that returned it. If the client queries another server, it sends no version and gets the complete route.
 *
 * @param server the address of the server that returned the version, as passed to the client; empty if there is no
 *     version
 * @param text the version as an opaque text; "0" if there is no version
 */
public record RouteVersion(String server, String text) {
    private static final String NO_VERSION = "0";

    /**
     * The value for the first query, when no version is known. The response then contains the complete route. The
     * response also contains the route's version if the server supports versions.
     */
    public static final RouteVersion NONE = new RouteVersion("", NO_VERSION);

    /** Returns the version to send to the given server: "0" if this version is from another server. */
    String textFor(String targetServer) {
        return targetServer.equals(server) ? text : NO_VERSION;
    }
}
