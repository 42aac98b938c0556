package io.lightraft.jdbc.syntax;

import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;

/** Numbers the parameters of one SQL text as SQLite does. They must be added in the order in which they are written. */
public final class ParameterNumbers {

    private static final Pattern NUMBERED = Pattern.compile("\\?[0-9]{1,6}");

    private final Map<String, Integer> named = new HashMap<>();
    private int highest;

    /** Returns the parameter's number, from 1, or 0 for a prefix such as {@code :} that lacks its name. */
    public int add(String parameter) {
        if (parameter.equals("?")) {
            return ++highest;
        }
        if (NUMBERED.matcher(parameter).matches()) {
            int number = Integer.parseInt(parameter.substring(1));
            highest = Math.max(highest, number);
            return number;
        }
        return parameter.length() == 1 ? 0 : named.computeIfAbsent(parameter, name -> ++highest);
    }

    public int highest() {
        return highest;
    }
}
