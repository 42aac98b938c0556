package io.lightraft.common;

import java.util.regex.Pattern;

/** Text that a spreadsheet would run or convert. The export for spreadsheets puts an apostrophe before it. */
public final class SpreadsheetText {

    private static final Pattern FORMULA = Pattern.compile("[\\t\\r\\n]|[\\s\\p{Z}\\uFEFF]*+[=+\\-@＝＋－＠]");

    /** What a spreadsheet converts: numbers, amounts, times, dates such as 1-2 and MARCH1, truth values and errors. */
    private static final Pattern CONVERTED = Pattern.compile("(?i)\\s*+(true|false|#[a-z/0]++[!?]?|(?=\\D*+\\d)"
            + "(?:[\\d\\s\\p{Z}\\p{Sc}.,:/%()+-]|(?<=\\d)e(?=[\\d+-])|[ap]m|jan(?:uary)?|feb(?:ruary)?|mar(?:ch)?|apr(?:il)?"
            + "|may|june?|july?|aug(?:ust)?|sep(?:tember|t)?|oct(?:ober)?|nov(?:ember)?|dec(?:ember)?)++)\\s*+");

    /** SQLite stores dates as such text, and a spreadsheet reads them correctly. */
    private static final Pattern ISO_DATE =
            Pattern.compile("(19|[2-9]\\d)\\d\\d-\\d\\d-\\d\\d( \\d\\d:\\d\\d(:\\d\\d)?)?");

    private SpreadsheetText() {}

    public static boolean needsApostrophe(String text) {
        return FORMULA.matcher(text).lookingAt()
                || (CONVERTED.matcher(text).matches() && !ISO_DATE.matcher(text).matches());
    }
}
