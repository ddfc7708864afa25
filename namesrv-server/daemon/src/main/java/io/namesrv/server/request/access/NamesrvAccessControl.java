package io.namesrv.server.request.access;

import io.namesrv.remoting.AccessControl;
import io.namesrv.remoting.Connection;
import io.namesrv.remoting.LogRateLimiter;
import io.namesrv.remoting.PeerType;
import io.namesrv.remoting.RejectionPolicy;
import io.namesrv.remoting.protocol.RemotingCommand;
import io.namesrv.remoting.protocol.RemotingCommandException;
import io.namesrv.remoting.protocol.RequestCode;
import io.namesrv.remoting.protocol.RequestHeader;
import io.namesrv.remoting.protocol.RequestSignature;
import io.namesrv.remoting.protocol.ResponseCode;
import io.namesrv.remoting.protocol.UntrustedText;
import io.namesrv.server.event.EventDetails;
import io.namesrv.server.event.EventLog;
import io.namesrv.server.event.EventType;
import io.namesrv.server.json.Phrase;
import io.namesrv.server.request.access.Accounts.Account;
import io.namesrv.server.request.access.Lockout.Reason;
import io.netty.util.NetUtil;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Access control for port 9876.
 *
 * <p>First, the address of the caller must be allowed ({@link AddressAllowlists}). If there is an accounts file, it must
 * also grant the required permission to the address, to the certificate, or to the account that has signed the request.
 * The signature is verified only if the address and the certificate do not already grant the permission.
 */
public final class NamesrvAccessControl implements AccessControl {
    private static final Logger log = LoggerFactory.getLogger(NamesrvAccessControl.class);

    private static final String ADDRESS_DENIED = "access denied: this address may not send requests of this type";

    /**
     * The remark for a request without a signature. Brokers and tools show it, so that the user knows what to
     * configure.
     */
    private static final String UNSIGNED = "access denied: the request needs the signature of an account";

    /** The remark for a wrong access key or signature. It deliberately does not reveal which of them was wrong. */
    private static final String DENIED = "access denied: wrong AccessKey or Signature";

    private final LogRateLimiter denials = new LogRateLimiter(20, Duration.ofSeconds(10));
    private final SignatureFailureLimiter failures = new SignatureFailureLimiter(System::nanoTime);
    private final AddressAllowlists lists;
    private final boolean allAddressesAllowed;
    private final boolean certificatesVerified;
    private final EventLog eventLog;
    private final Lockouts lockouts;

    /** The accounts; null if no authentication is required. */
    private final @Nullable ReloadingAccounts reloadingAccounts;

    /**
     * Reads the accounts.
     *
     * @param file the accounts file; absent if no authentication is required
     * @param certificatesVerified whether the TLS handshake verifies client certificates
     * @throws IOException if the file cannot be read or is invalid
     */
    public NamesrvAccessControl(
            AddressAllowlists lists,
            Optional<Path> file,
            boolean certificatesVerified,
            EventLog eventLog,
            Lockouts lockouts)
            throws IOException {
        this.lists = lists;
        this.allAddressesAllowed = lists.isOpen();
        this.certificatesVerified = certificatesVerified;
        this.eventLog = eventLog;
        this.lockouts = lockouts;
        this.reloadingAccounts = file.isPresent() ? new ReloadingAccounts(file.get(), certificatesVerified) : null;
        if (reloadingAccounts == null && lists.admins().isEmpty()) {
            log.warn("access control is off, any client that can connect can change settings, topics and brokers:"
                    + " set adminAllowCidrs or aclEnable (docs/security.md)");
        }
    }

    /** Returns the accounts file; empty if no authentication is required. */
    public Optional<ReloadingAccounts> accountsFile() {
        return Optional.ofNullable(reloadingAccounts);
    }

    /** Reloads the accounts if their file has changed, and records an event if new accounts take effect. Not thread-safe. */
    @SuppressWarnings("ReferenceEquality") // each reload creates a new object
    public void reloadAccounts() {
        if (reloadingAccounts == null) {
            return;
        }
        Accounts previous = reloadingAccounts.current();
        reloadingAccounts.reload();
        Accounts current = reloadingAccounts.current();
        if (current != previous) {
            Phrase text = Phrase.of(
                    "accounts: {}, trusted entries: {}",
                    current.byAccessKey().size(),
                    current.trusted().size());
            eventLog.record(EventDetails.of(EventType.ACCOUNTS_RELOADED, text));
        }
    }

    public Lockouts lockouts() {
        return lockouts;
    }

    private @Nullable Accounts accounts() {
        return reloadingAccounts == null ? null : reloadingAccounts.current();
    }

    // ---- addresses

    @Override
    public void checkAddress(Connection connection, RequestHeader request) throws RemotingCommandException {
        if (!allAddressesAllowed && !isAllowed(peer(connection).addressPermissions, request)) {
            AccessPermission needed = RejectionPolicy.isGroupQuery(request)
                    ? AccessPermission.REGISTER
                    : AccessPermission.requiredFor(request);
            recordLockout(Reason.ADDRESS, connection, request, AddressAllowlists.settingFor(needed));
            logDenial(Phrase.of("address not allowed"), connection, request.code(), "");
            throw denial(ADDRESS_DENIED);
        }
    }

    /**
     * Returns whether an address with these permissions may send the request. An address that may register brokers may
     * also query their group, because a broker that cannot read its group assumes that it is alone.
     */
    private static boolean isAllowed(Set<AccessPermission> permissions, RequestHeader request) {
        return permissions.contains(AccessPermission.requiredFor(request))
                || (permissions.contains(AccessPermission.REGISTER) && RejectionPolicy.isGroupQuery(request));
    }

    private PeerAuthState peer(Connection connection) {
        return PeerAuthState.of(connection, lists, certificatesVerified);
    }

    @Override
    public void checkCredentials(Connection connection, RequestHeader request) throws RemotingCommandException {
        Accounts accounts = accounts();
        PeerAuthState authState = peer(connection);
        authState.sampleSignature(accounts, connection, request);
        if (accounts != null) {
            checkPermission(accounts, authState, connection, request);
        }
        authState.recordAdmission(request);
    }

    private void checkPermission(
            Accounts accounts, PeerAuthState authState, Connection connection, RequestHeader request)
            throws RemotingCommandException {
        AccessPermission permission = AccessPermission.requiredFor(request);
        if (authState.permissionsWithoutSignature(accounts, connection).contains(permission)) {
            return;
        }
        Account account = authenticate(accounts, authState, connection, request);
        if (!account.permissions().contains(permission)) {
            recordLockout(Reason.NO_PERMISSION, connection, request, account.accessKey() + ": " + permission);
            logDenial(
                    Phrase.of("account without permission {}", permission),
                    connection,
                    request.code(),
                    account.accessKey());
            throw denial("access denied: the account does not have the permission " + permission);
        }
    }

    /**
     * Denies a request for the addresses of clients, unless the caller is local, is a peer, or is named as an operator.
     * The other checks admit everybody by default, because Apache's server does. That server does not reveal clients.
     *
     * @param isPeer tests whether an address belongs to a configured peer
     */
    public void checkMayListClients(Connection connection, RequestHeader request, Predicate<InetAddress> isPeer)
            throws RemotingCommandException {
        InetAddress address = connection.remoteAddress().getAddress();
        if (address.isLoopbackAddress()
                || isPeer.test(address)
                || (!lists.admins().isEmpty() && lists.admins().contains(connection.remoteAddress()))
                || isAdminInAccounts(connection, request)) {
            return;
        }
        logDenial(Phrase.of("only peers can list clients"), connection, request.code(), "");
        throw denial("access denied: only peers can list clients; on that server, set adminAllowCidrs to your"
                + " operators and name servers, including " + NetUtil.toAddressString(address));
    }

    private boolean isAdminInAccounts(Connection connection, RequestHeader request) throws RemotingCommandException {
        Accounts accounts = accounts();
        if (accounts == null) {
            return false;
        }
        PeerAuthState authState = peer(connection);
        return accounts.namesAdmin(connection.remoteAddress(), authState.certificateNames)
                || (request.extField(RequestSignature.ACCESS_KEY) != null
                        && authenticate(accounts, authState, connection, request)
                                .permissions()
                                .contains(AccessPermission.ADMIN));
    }

    private static RemotingCommandException denial(String remark) {
        return new RemotingCommandException(ResponseCode.NO_PERMISSION, remark);
    }

    // ---- signatures

    /**
     * Returns the account that sent the request. Denies the request if the account is unknown or its signature is wrong.
     * Requests from the trusted addresses of an account need no signature.
     */
    private Account authenticate(
            Accounts accounts, PeerAuthState authState, Connection connection, RequestHeader request)
            throws RemotingCommandException {
        String accessKey = request.extField(RequestSignature.ACCESS_KEY);
        if (accessKey == null) {
            throw denySender(Reason.UNSIGNED, Phrase.of("no AccessKey"), connection, request, "");
        }
        Account account = accounts.find(accessKey)
                .orElseThrow(() -> denySender(
                        Reason.UNKNOWN_ACCOUNT, Phrase.of("unknown AccessKey"), connection, request, accessKey));
        if (Accounts.matches(account.trustedAddresses(), connection.remoteAddress())) {
            return account;
        }
        InetAddress remoteAddress = connection.remoteAddress().getAddress();
        boolean verifiedBefore = authState.verifiedAccessKey.equals(accessKey);
        if (!verifiedBefore && failures.isReached(remoteAddress, accessKey)) {
            throw denySender(
                    Reason.WRONG_SIGNATURE, Phrase.of("too many wrong signatures"), connection, request, accessKey);
        }
        if (!account.hasSigned(request)) {
            failures.failed(remoteAddress, accessKey);
            authState.verifiedAccessKey = "";
            throw denySender(Reason.WRONG_SIGNATURE, Phrase.of("wrong Signature"), connection, request, accessKey);
        }
        if (!verifiedBefore) {
            authState.verifiedAccessKey = accessKey;
        }
        return account;
    }

    /** Records a failed authentication, and returns the error for the sender. */
    private RemotingCommandException denySender(
            Reason reason, Phrase logText, Connection connection, RequestHeader request, String accessKey) {
        recordLockout(reason, connection, request, accessKey);
        logDenial(logText, connection, request.code(), accessKey);
        return denial(reason == Reason.UNSIGNED ? UNSIGNED : DENIED);
    }

    /**
     * Returns a description of the caller for logs and events. The description contains the address and, if they are
     * verified, the access key and the certificate name. Example: {@code 10.0.0.5:40122 accessKey=operators}.
     */
    public String describeCaller(Connection connection, RemotingCommand request) {
        StringBuilder caller = new StringBuilder(connection.remote());
        Accounts accounts = accounts();
        String accessKey = request.extFields().get(RequestSignature.ACCESS_KEY);
        if (accounts != null && accessKey != null) {
            accounts.find(accessKey)
                    .filter(account -> Accounts.matches(account.trustedAddresses(), connection.remoteAddress())
                            || account.hasSigned(request))
                    .ifPresent(account -> caller.append(" accessKey=").append(account.accessKey()));
        }
        return caller.append(certificate(connection)).toString();
    }

    private String certificate(Connection connection) {
        return peer(connection).certificateNames.stream()
                .findFirst()
                .map(name -> " certificate=" + UntrustedText.sanitizeForLog(name))
                .orElse("");
    }

    private void recordLockout(Reason reason, Connection connection, RequestHeader request, String detail) {
        // The command compare also works without the settings of the server.
        if (request.code() == RequestCode.GET_NAMESRV_CONFIG && PeerType.statedIn(request) == PeerType.ADMIN) {
            return;
        }
        peer(connection).recordDenial(request);
        lockouts.record(connection.remoteAddress(), reason, request, UntrustedText.sanitizeForLog(detail));
    }

    private void logDenial(Phrase reason, Connection connection, int code, String accessKey) {
        int suppressed = denials.tryAcquire();
        if (suppressed < 0) {
            return;
        }
        String account = accessKey.isEmpty() ? "-" : UntrustedText.sanitizeForLog(accessKey);
        String caller = connection.remote() + certificate(connection);
        log.warn(
                "access denied, {} code={} accessKey={} from={}{}",
                reason.text(),
                RequestCode.name(code),
                account,
                caller,
                LogRateLimiter.suppressedField(suppressed));
        eventLog.record(EventDetails.of(
                        EventType.ACCESS_REFUSED,
                        Phrase.of("{} code={} accessKey={}", reason, RequestCode.name(code), account))
                .by(caller));
    }
}
