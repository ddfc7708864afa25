package io.namesrv.server.cli.output;

/**
 * A text with a style. The constructor escapes control characters, so that names from peers cannot control the
 * terminal.
 */
public record StyledText(String text, AnsiStyle style) {
    public static final StyledText NONE = new StyledText("-", AnsiStyle.FAINT);

    public StyledText {
        text = TerminalText.escape(text);
    }

    public static StyledText of(Object value) {
        return new StyledText(value.toString(), AnsiStyle.PLAIN);
    }

    /** Returns a broker state or a health status, styled as good, bad or a warning. */
    public static StyledText ofState(String state) {
        return new StyledText(
                state,
                switch (state) {
                    case "ALIVE", "ok" -> AnsiStyle.GOOD;
                    case "NOT_AVAILABLE", "OFFLINE", "down" -> AnsiStyle.BAD;
                    default -> AnsiStyle.WARNING;
                });
    }

    int width() {
        return TerminalText.width(text);
    }
}
