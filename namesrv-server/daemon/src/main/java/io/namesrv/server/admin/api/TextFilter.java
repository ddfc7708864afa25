package io.namesrv.server.admin.api;

import io.namesrv.remoting.UserText;
import io.namesrv.remoting.netty.HostPort;
import io.namesrv.server.admin.http.AdminRequest;
import java.util.Locale;
import java.util.stream.Stream;

/** Selects the entries of a list that contain a typed text, ignoring case. Compares IPv6 addresses by value. */
public final class TextFilter {
    private final String part;

    /** The text as a canonical address or host, which can differ from {@link #part}. */
    private final String address;

    public TextFilter(String typed) {
        part = UserText.strip(typed).toLowerCase(Locale.ROOT);
        address = HostPort.canonical(HostPort.canonicalHost(UserText.ascii(part)));
    }

    /** Returns the filter of the parameter {@code q}. Without this parameter, all entries match. */
    static TextFilter of(AdminRequest request) {
        return new TextFilter(request.parameter("q").orElse(""));
    }

    /** Returns whether one of the texts of an entry matches. */
    public boolean matches(Stream<String> texts) {
        return part.isEmpty() || texts.anyMatch(text -> matches(text.toLowerCase(Locale.ROOT)));
    }

    /** Returns whether a text in lower case matches. */
    boolean matches(String text) {
        return text.contains(part)
                || (!address.equals(part) && text.contains(address))
                || (address.indexOf(':') >= 0
                        && text.indexOf(':') != text.lastIndexOf(':')
                        && HostPort.canonical(text).contains(address));
    }
}
