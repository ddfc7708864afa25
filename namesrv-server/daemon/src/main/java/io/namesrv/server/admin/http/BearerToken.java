package io.namesrv.server.admin.http;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The token of an admin server in the {@code Authorization} header.
 *
 * <p>HTTP defines no character set for headers: curl sends UTF-8, and browsers send only ISO 8859-1. Commands and the
 * console therefore percent-encode the characters outside of ASCII, and the server accepts all three forms.
 */
public final class BearerToken {
    /** The maximum length in a header. The other headers of a browser must also fit into the limit for all headers. */
    public static final int LENGTH_MAX = 4096;

    private static final String SCHEME = "Bearer ";
    private static final Pattern NOT_PRINTABLE_ASCII = Pattern.compile("[^ -~]+");

    private final String token;
    private final List<byte[]> forms;

    public BearerToken(String token) {
        this.token = token;
        // Netty reads each byte of a header as one character.
        String utf8 = new String(token.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
        this.forms = Stream.of(token, utf8, encode(token))
                .map(form -> form.getBytes(StandardCharsets.UTF_8))
                .toList();
    }

    /** Returns the value of the header, which contains only printable ASCII characters. */
    public String header() {
        return SCHEME + encode(token);
    }

    /** Returns why some HTTP clients cannot send this token. The text does not contain the token. */
    public Optional<String> problem() {
        if (token.chars().anyMatch(c -> c != '\t' && Character.isISOControl(c))) {
            return Optional.of("the token contains a line break or another control character");
        }
        return encode(token).length() > LENGTH_MAX
                ? Optional.of("the token needs more than " + LENGTH_MAX + " bytes in an HTTP header")
                : Optional.empty();
    }

    /** Returns whether the value of a header contains this token. */
    boolean matches(String header) {
        if (!header.startsWith(SCHEME)) {
            return false;
        }
        byte[] received = header.substring(SCHEME.length()).strip().getBytes(StandardCharsets.UTF_8);
        return forms.stream().anyMatch(form -> MessageDigest.isEqual(form, received));
    }

    private static String encode(String token) {
        return NOT_PRINTABLE_ASCII
                .matcher(token)
                .replaceAll(match -> URLEncoder.encode(match.group(), StandardCharsets.UTF_8));
    }
}
