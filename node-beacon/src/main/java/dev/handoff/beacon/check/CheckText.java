package dev.handoff.beacon.check;

import dev.handoff.events.spec.Monitor;
import dev.handoff.events.spec.Probe;
import dev.handoff.events.spec.ServiceType;
import dev.handoff.events.text.Secrets;
import java.lang.reflect.RecordComponent;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.StringJoiner;

/** Short description of a check, for example {@code http http://127.0.0.1/}. */
final class CheckText {

  private static final int MAX_LENGTH = 60;

  private CheckText() {}

  /**
   * Returns a short description of a monitor's check. A built-in check is described by the
   * service's type, such as {@code systemd}.
   */
  static String of(Monitor.Check check, ServiceType kind) {
    return check instanceof Monitor.Check.Own ? typeName(kind) : describeRecord((Record) check);
  }

  static String of(Probe probe) {
    return probe instanceof Probe.Primary primary
        ? describeRecord((Record) primary.check())
        : describeRecord((Record) probe);
  }

  private static String typeName(Object record) {
    return record.getClass().getSimpleName().toLowerCase(Locale.ROOT);
  }

  /**
   * Returns the type name and the settings of a check or probe on one line. The settings are read
   * by reflection, so that a new check type needs no code here.
   */
  private static String describeRecord(Record record) {
    StringJoiner joiner = new StringJoiner(" ");
    joiner.add(typeName(record));
    for (RecordComponent component : record.getClass().getRecordComponents()) {
      if (!component.getName().equals("name")) {
        formatComponentValue(record, component).ifPresent(joiner::add);
      }
    }
    String text = Secrets.mask(joiner.toString()).replaceAll("\\p{Cntrl}", "?");
    return text.length() <= MAX_LENGTH ? text : text.substring(0, MAX_LENGTH - 1) + "…";
  }

  private static Optional<String> formatComponentValue(Record record, RecordComponent component) {
    Object value;
    try {
      value = component.getAccessor().invoke(record);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("cannot read record: " + record, e);
    }
    return switch (value) {
      case null -> Optional.empty();
      case String text -> Optional.of(text);
      case Integer number -> Optional.of(number.toString());
      case Duration _ -> Optional.empty();
      case Collection<?> none when none.isEmpty() -> Optional.empty();
      case Collection<?> many -> {
        List<String> words = many.stream().map(CheckText::formatListElement).toList();
        yield Optional.of(String.join(" ", Secrets.maskCommand(words)));
      }
      default -> Optional.empty();
    };
  }

  private static String formatListElement(Object value) {
    if (value instanceof Monitor.Check check) {
      return String.valueOf(check.target());
    }
    return value instanceof Probe.Endpoint endpoint
        ? endpoint.host() + ":" + endpoint.port()
        : value.toString();
  }
}
