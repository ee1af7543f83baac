package dev.handoff.lab;

import dev.handoff.events.Alert;
import dev.handoff.events.JournalEntry;

/** Receives lab events. Called from several threads, in order. */
public interface LabListener {

  /** Called when an entry is added to the journal. */
  void onEvent(JournalEntry entry);

  /** Called when an alert is sent, even if the alert is a duplicate. */
  void onAlert(Alert alert);

  /** Called when an error occurs in the lab itself. */
  void onError(String message);
}
