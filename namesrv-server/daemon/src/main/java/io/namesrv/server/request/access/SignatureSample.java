package io.namesrv.server.request.access;

import io.namesrv.remoting.Connection;
import io.namesrv.remoting.protocol.RequestCode;
import io.namesrv.remoting.protocol.RequestHeader;
import io.namesrv.remoting.protocol.RequestSignature;
import io.namesrv.remoting.protocol.UntrustedText;
import io.namesrv.server.request.access.PresentedCredentials.SignatureState;
import org.jspecify.annotations.Nullable;

/**
 * How a connection signs its requests. Only the first request of each {@link RequestCode.Kind} is sampled, so that
 * trusted clients do not pay for a verification of each query. A reload of the accounts begins a new sample.
 *
 * @param accounts the accounts that were in effect; null if no authentication is required
 * @param kindBits one bit for each kind of request in the sample
 * @param state the worst state of the sampled requests
 */
@SuppressWarnings("ReferenceEquality") // each reload creates new accounts
record SignatureSample(
        @Nullable Accounts accounts, int kindBits, @Nullable String accessKey, SignatureState state) {
    static final SignatureSample EMPTY = new SignatureSample(null, 0, null, SignatureState.VALID);

    /** Verifies one request. */
    static SignatureSample of(@Nullable Accounts accounts, Connection connection, RequestHeader request) {
        String accessKey = request.extField(RequestSignature.ACCESS_KEY);
        if (accessKey == null) {
            return new SignatureSample(accounts, kindBit(request), null, SignatureState.UNSIGNED);
        }
        SignatureState state = accounts == null
                ? SignatureState.UNVERIFIED
                : accounts.find(accessKey)
                        .map(account -> verify(account, connection, request))
                        .orElse(SignatureState.UNKNOWN_ACCOUNT);
        return new SignatureSample(accounts, kindBit(request), UntrustedText.sanitizeForLog(accessKey), state);
    }

    private static SignatureState verify(Accounts.Account account, Connection connection, RequestHeader request) {
        if (!Accounts.matches(account.trustedAddresses(), connection.remoteAddress()) && !account.hasSigned(request)) {
            return SignatureState.WRONG_SIGNATURE;
        }
        return account.permissions().contains(AccessPermission.requiredFor(request))
                ? SignatureState.VALID
                : SignatureState.NO_PERMISSION;
    }

    @SuppressWarnings("EnumOrdinal") // the bits are never stored
    private static int kindBit(RequestHeader request) {
        // The queries of peers have the code of a tool's query, but need more permissions.
        boolean needsAdmin = AccessPermission.requiredFor(request) == AccessPermission.ADMIN;
        RequestCode.Kind kind = needsAdmin ? RequestCode.Kind.ADMINISTRATION : RequestCode.kind(request.code());
        return 1 << kind.ordinal();
    }

    boolean covers(@Nullable Accounts current, RequestHeader request) {
        return accounts == current && (kindBits & kindBit(request)) != 0;
    }

    SignatureSample plus(SignatureSample later) {
        if (accounts != later.accounts) {
            return later;
        }
        SignatureSample worse = rankOf(state) > rankOf(later.state) ? this : later;
        return new SignatureSample(accounts, kindBits | later.kindBits, worse.accessKey, worse.state);
    }

    /** A worse state has a higher rank. */
    private static int rankOf(SignatureState state) {
        return switch (state) {
            case VALID -> 0;
            case UNVERIFIED -> 1;
            case NO_PERMISSION -> 2;
            case WRONG_SIGNATURE -> 3;
            case UNKNOWN_ACCOUNT -> 4;
            case UNSIGNED -> 5;
        };
    }
}
