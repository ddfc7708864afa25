package io.namesrv.server.request.access;

import io.namesrv.remoting.Connection;
import io.namesrv.server.json.Labeled;
import java.util.Optional;

/**
 * The credentials of a connection, whether or not the server requires them. They show who a stricter setting would lock out.
 *
 * @param account the access key that the requests state
 * @param signature the label of the worst {@link SignatureState} of the requests; empty before the first request
 * @param certificate the first name in the verified client certificate
 * @param denied whether the server has denied a request, and has admitted no request of that kind since
 */
public record PresentedCredentials(
        Optional<String> account, Optional<String> signature, Optional<String> certificate, boolean denied) {
    public static final PresentedCredentials NONE =
            new PresentedCredentials(Optional.empty(), Optional.empty(), Optional.empty(), false);

    /** Whether its signature alone would admit a request. */
    public enum SignatureState implements Labeled {
        VALID,
        /** The request names an account, but the server has no accounts file. */
        UNVERIFIED,
        NO_PERMISSION,
        WRONG_SIGNATURE,
        UNKNOWN_ACCOUNT,
        UNSIGNED
    }

    public static PresentedCredentials of(Connection connection) {
        PeerAuthState authState = connection.attachment(PeerAuthState.class);
        return authState == null ? NONE : authState.presentedCredentials();
    }
}
