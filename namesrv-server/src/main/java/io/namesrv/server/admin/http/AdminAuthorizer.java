package io.namesrv.server.admin.http;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpResponseStatus;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Decides which HTTP requests are allowed. The {@code Host} header must name this server, which protects against DNS
 * rebinding. If a token is configured, the request must contain it. Requests that change something are only allowed if
 * {@code adminWriteEnable} is set.
 */
public final class AdminAuthorizer {
    /**
     * Allows read requests with any {@code Host} header. Used for the metrics port, which exposes no sensitive data.
     */
    public static final AdminAuthorizer UNRESTRICTED = new AdminAuthorizer(Set.of(), Optional.empty(), false);

    private static final String BEARER = "Bearer ";

    private final Set<String> hosts;
    private final Optional<byte[]> token;
    private final boolean writeEnabled;

    /**
     * Creates an authorizer.
     *
     * @param hosts the names and addresses that the {@code Host} header may contain, without ports; empty to allow all
     * @param token the required token; empty if none is required
     * @param writeEnabled whether requests that change something are allowed; they also require a token
     */
    public AdminAuthorizer(Set<String> hosts, Optional<String> token, boolean writeEnabled) {
        this.hosts = hosts.stream().map(host -> host.toLowerCase(Locale.ROOT)).collect(Collectors.toUnmodifiableSet());
        this.token = token.map(text -> text.getBytes(StandardCharsets.UTF_8));
        this.writeEnabled = writeEnabled;
    }

    void authorizeHost(HttpHeaders headers) throws AdminException {
        if (hosts.isEmpty()) {
            return;
        }
        List<String> hostHeaders = headers.getAll(HttpHeaderNames.HOST);
        if (hostHeaders.size() != 1
                || !hosts.contains(withoutPort(hostHeaders.get(0)).toLowerCase(Locale.ROOT))) {
            throw AdminException.forbidden(
                    "wrong_host",
                    "the Host header does not name this server",
                    "use adminBindAddress or a name in adminHosts");
        }
    }

    /**
     * Rejects requests that come from pages of other sites. Links from other sites are allowed, because the other site
     * cannot read the page that the link opens.
     *
     * @param readOnly whether the request only reads data
     */
    void authorizeOrigin(HttpHeaders headers, boolean readOnly) throws AdminException {
        if (hosts.isEmpty()) {
            return;
        }
        String site = headers.get("Sec-Fetch-Site", "none");
        boolean sameSite = site.equals("none") || site.equals("same-origin");
        boolean link = readOnly && "navigate".equals(headers.get("Sec-Fetch-Mode"));
        boolean ownOrigin = headers.getAll(HttpHeaderNames.ORIGIN).stream().allMatch(this::isOwnOrigin);
        if (!ownOrigin || !(sameSite || link)) {
            throw AdminException.forbidden(
                    "cross_site",
                    "requests from pages of other sites are not allowed",
                    "open the address of this server directly");
        }
    }

    private boolean isOwnOrigin(String origin) {
        int scheme = origin.indexOf("://");
        return scheme > 0
                && hosts.contains(withoutPort(origin.substring(scheme + 3)).toLowerCase(Locale.ROOT));
    }

    private static String withoutPort(String host) {
        int colon = host.lastIndexOf(':');
        boolean port =
                colon > host.lastIndexOf(']') && host.chars().skip(colon + 1L).allMatch(c -> c >= '0' && c <= '9');
        return port ? host.substring(0, colon) : host;
    }

    void authorizeToken(HttpHeaders headers) throws AdminException {
        if (token.isEmpty()) {
            return;
        }
        String authorization = headers.get(HttpHeaderNames.AUTHORIZATION, "");
        boolean valid = authorization.startsWith(BEARER)
                && MessageDigest.isEqual(
                        token.get(),
                        authorization.substring(BEARER.length()).strip().getBytes(StandardCharsets.UTF_8));
        if (!valid) {
            throw new AdminException(
                    HttpResponseStatus.UNAUTHORIZED,
                    "unauthorized",
                    "authentication required",
                    "send the adminToken of this server as Authorization: Bearer TOKEN");
        }
    }

    /**
     * Rejects the request if changes are disabled or if its content type is not JSON. Must be called after {@link
     * #authorizeToken}.
     */
    void authorizeChange(HttpHeaders headers) throws AdminException {
        if (!writeEnabled || token.isEmpty()) {
            throw AdminException.forbidden(
                    "read_only", "changes are disabled", "set adminWriteEnable=true and adminToken");
        }
        String type = headers.get(HttpHeaderNames.CONTENT_TYPE, "");
        int end = type.indexOf(';');
        if (!(end < 0 ? type : type.substring(0, end)).strip().equalsIgnoreCase("application/json")) {
            throw AdminException.badRequest("changes require the Content-Type application/json");
        }
    }
}
