package io.namesrv.server.admin;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Serves the files of the web console from the jar. Callers need no token for these files. The files contain no
 * secrets, because the pages load all data through the API. Files are cached after the first request. Not thread-safe:
 * used only on the event loop of the admin server.
 */
public final class ConsoleFiles {
    private static final String INDEX = "index.html";

    /**
     * The pattern of allowed file names; group 1 is the extension. The pattern allows no slashes, so that requests
     * cannot read files outside the console directory.
     */
    private static final Pattern NAME = Pattern.compile("[a-z][a-z0-9-]*\\.([a-z]+)");

    private static final Map<String, String> TYPES = Map.of(
            "html", "text/html; charset=utf-8",
            "css", "text/css; charset=utf-8",
            "js", "text/javascript; charset=utf-8",
            "svg", "image/svg+xml");

    /**
     * The responses for a file.
     *
     * @param fullResponse the response with the content
     * @param notModifiedResponse the response for callers that already have this version of the file
     */
    private record ConsoleFile(String etag, AdminResponse fullResponse, AdminResponse notModifiedResponse) {
        static ConsoleFile of(String type, byte[] content) {
            CRC32C sum = new CRC32C();
            sum.update(content);
            String tag = "\"" + Long.toHexString(sum.getValue()) + "-" + content.length + "\"";
            AdminResponse unchanged = AdminResponse.notModified().with("Content-Type", type);
            return new ConsoleFile(
                    tag, withCacheHeaders(AdminResponse.of(type, content), tag), withCacheHeaders(unchanged, tag));
        }

        private static AdminResponse withCacheHeaders(AdminResponse response, String tag) {
            return response.with("ETag", tag).with("Cache-Control", "no-cache");
        }
    }

    private final Map<String, ConsoleFile> files = new HashMap<>();

    public void addTo(Router router) {
        router.addUnauthenticated("/", request -> serve(request, INDEX))
                .addUnauthenticated(
                        "/console/*", request -> serve(request, request.path().get(1)));
    }

    private AdminResponse serve(AdminRequest request, String name) throws AdminException {
        ConsoleFile file = file(name)
                .orElseThrow(() -> AdminException.notFound(
                        "no_such_page", "the console has no such file", "open the console at /"));
        return request.matchesEtag(file.etag()) ? file.notModifiedResponse() : file.fullResponse();
    }

    private Optional<ConsoleFile> file(String name) {
        ConsoleFile cached = files.get(name);
        if (cached != null) {
            return Optional.of(cached);
        }
        Matcher matcher = NAME.matcher(name);
        @Nullable String type = matcher.matches() ? TYPES.get(matcher.group(1)) : null;
        if (type == null) {
            return Optional.empty();
        }
        Optional<ConsoleFile> loaded = readResource("console/" + name).map(content -> ConsoleFile.of(type, content));
        loaded.ifPresent(file -> files.put(name, file));
        return loaded;
    }

    /** Reads a resource of this package; empty if it does not exist. */
    static Optional<byte[]> readResource(String name) {
        try (InputStream in = ConsoleFiles.class.getResourceAsStream(name)) {
            return in == null ? Optional.empty() : Optional.of(in.readAllBytes());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
