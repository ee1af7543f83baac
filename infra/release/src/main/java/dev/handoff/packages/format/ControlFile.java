package dev.handoff.packages.format;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** One paragraph of fields in the syntax of deb822(5). */
record ControlFile(String text) {

  /** Returns the value with its continuation lines, or an empty string if the field is absent. */
  String field(String name) {
    Matcher field = Pattern.compile("(?m)^" + name + ": (.*(?:\n .*)*)").matcher(text);
    return field.find() ? field.group(1).replaceAll("(?m)^ (\\.$)?", "") : "";
  }

  /** Returns the items of a comma-separated field. */
  List<String> list(String name) {
    return field(name).isEmpty() ? List.of() : List.of(field(name).split(", ", -1));
  }
}
