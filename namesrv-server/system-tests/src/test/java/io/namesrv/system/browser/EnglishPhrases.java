package io.namesrv.system.browser;

import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Finds English text on a page. Names, values and commands do not count. */
final class EnglishPhrases {
    /** Returns each text of the page, including collapsed parts, tooltips and the labels for screen readers. */
    private static final String TEXTS = """
            const elements = [...document.querySelectorAll('title, body *:not(code, code *, pre, noscript)')];
            const ownText = element => [...element.childNodes].map(node => node.data ?? '|').join('');
            return elements.flatMap(element => [ownText(element), element.title, element.ariaLabel ?? '']).join('\\n');
            """;

    /** A command, the version of a build, or a quoted message of another program. */
    private static final Pattern LITERAL =
            Pattern.compile("mq(namesrv|admin|broker)( [-\\w]+)+|\\(commit [^)]*\\)|“[^”]*”");

    /** The Chinese texts keep terms such as Broker, but a word in lower case never follows another word. */
    private static final Pattern TWO_WORDS = Pattern.compile("\\b[A-Za-z]{2,}[,:;]? [a-z]{2,}\\b");

    /** The error that Java clients print. A translation quotes it, so that operators recognize it. */
    private static final String CLIENT_ERROR = "“No route info of this topic”";

    private EnglishPhrases() {}

    static List<String> in(Browser browser) {
        return browser.script(TEXTS)
                .toString()
                .lines()
                .filter(text ->
                        TWO_WORDS.matcher(LITERAL.matcher(text).replaceAll("")).find())
                .distinct()
                .toList();
    }

    /** Returns the English messages that a Chinese page quotes, because it has no translation for them. */
    static List<String> quotedIn(Browser browser) {
        return Pattern.compile("“[^”]*”")
                .matcher(browser.text("main"))
                .results()
                .map(MatchResult::group)
                .filter(TWO_WORDS.asPredicate())
                .filter(quotation -> !quotation.equals(CLIENT_ERROR))
                .toList();
    }

    /** Returns the texts with a blank between Chinese characters, or beside their punctuation. */
    static List<String> strayBlanksIn(Browser browser) {
        return browser.script(TEXTS)
                .toString()
                .lines()
                .filter(Pattern.compile("[\\p{IsHan}，。：；）] [\\p{IsHan}，。：；（]").asPredicate())
                .distinct()
                .toList();
    }
}
