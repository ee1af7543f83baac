package dev.handoff.lab;

import dev.handoff.events.Alert;
import dev.handoff.events.JournalEntry;

/** Receives lab events. Called from several threads, in order. */
public interface LabListener {

  /** The journal has a new entry. */
  void onEvent(JournalEntry entry);

  /** An alert was sent. Duplicates are included. */
  void onAlert(Alert alert);

  /** Something is wrong with the lab itself. */
  void onError(String message);
}
