package dev.handoff.beacon.log;

import java.util.Collection;
import org.slf4j.Logger;
import org.slf4j.event.Level;

/** Loggers whose messages a test reads. */
public final class RecordedLog {

  private RecordedLog() {}

  /** Returns a logger that adds each message to the collection. */
  public static Logger into(Collection<String> messages) {
    return new LineLogger("test", Level.INFO, (_, message) -> messages.add(message));
  }
}
