package io.namesrv.server.config;

/** The groups of settings, in the order of the documentation. */
enum ConfigSection {
    FILES("Home and files"),
    ROUTES("Routes"),
    EXPIRY("Expired brokers"),
    SNAPSHOT("Route snapshot"),
    REQUESTS("Request processing"),
    NETWORK("Network"),
    ACCESS("Access control"),
    ADMIN("Admin server, metrics and logs"),
    LIMITS("Limits"),
    COMPATIBILITY("Accepted for compatibility with Apache's files"),
    TLS("TLS");

    private final String title;

    ConfigSection(String title) {
        this.title = title;
    }

    String title() {
        return title;
    }
}
