package dev.handoff.installation.oci;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/** The {@code where} clause of a policy statement. */
sealed interface Condition {

  /** Evaluates the condition. As in OCI, a comparison with a missing variable is false. */
  boolean holds(Map<String, String> request);

  /** Returns all variants with one part removed. */
  List<Condition> weakened();

  /** Returns all variants with one {@code any} alternative removed, keyed by its value. */
  default Map<String, Condition> narrowed() {
    return Map.of();
  }

  /** No condition. */
  record Always() implements Condition {
    @Override
    public boolean holds(Map<String, String> request) {
      return true;
    }

    @Override
    public List<Condition> weakened() {
      return List.of();
    }
  }

  /** {@code variable = 'value'}, case-insensitive as in OCI. */
  record Equals(String variable, String value) implements Condition {
    @Override
    public boolean holds(Map<String, String> request) {
      return value.equalsIgnoreCase(request.get(variable));
    }

    @Override
    public List<Condition> weakened() {
      return List.of(new Always());
    }
  }

  /** {@code any {…, …}}. */
  record Any(List<Condition> parts) implements Condition {
    @Override
    public boolean holds(Map<String, String> request) {
      return parts.stream().anyMatch(part -> part.holds(request));
    }

    @Override
    public Map<String, Condition> narrowed() {
      Map<String, Condition> narrowed = new TreeMap<>();
      for (Condition each : parts) {
        if (each instanceof Equals(String _, String value)) {
          narrowed.put(value, new Any(parts.stream().filter(Predicate.not(each::equals)).toList()));
        }
      }
      return narrowed;
    }

    @Override
    public List<Condition> weakened() {
      return List.of(new Always());
    }
  }

  /** {@code all {…, …}}. */
  record All(List<Condition> parts) implements Condition {
    @Override
    public boolean holds(Map<String, String> request) {
      return parts.stream().allMatch(part -> part.holds(request));
    }

    @Override
    public Map<String, Condition> narrowed() {
      Map<String, Condition> narrowed = new TreeMap<>();
      for (int i = 0; i < parts.size(); i++) {
        int position = i;
        parts
            .get(i)
            .narrowed()
            .forEach((what, less) -> {
              List<Condition> all = new ArrayList<>(parts);
              all.set(position, less);
              narrowed.put(what, new All(all));
            });
      }
      return narrowed;
    }

    @Override
    public List<Condition> weakened() {
      List<Condition> all = new ArrayList<>();
      for (Condition each : parts) {
        all.add(new All(parts.stream().filter(Predicate.not(each::equals)).toList()));
      }
      return all;
    }
  }
}
