package dev.handoff.dispatch;

import com.google.gson.JsonElement;
import com.google.gson.JsonParser;
import dev.handoff.controller.port.Journal;
import dev.handoff.controller.port.JournalPage;
import dev.handoff.controller.port.JournalQuery;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.JournalEntry;
import dev.handoff.events.json.Json;
import java.util.List;
import java.util.Map;

/**
 * A journal that also logs each appended entry with its epoch and cause, so that the log shows
 * which request wrote the entry. An entry that is appended again is logged again.
 */
record LoggedJournal(Journal journal, EventLog log) implements Journal {

  @Override
  public List<JournalEntry> append(List<JournalEntry> entries) {
    List<JournalEntry> added = journal.append(entries);
    for (JournalEntry entry : entries) {
      JsonElement event = JsonParser.parseString(Json.write(entry.details(), ClusterEvent.class));
      log.info(
          "journal", Map.of("cluster", entry.cluster(), "entry", entry.id(), "details", event));
    }
    return added;
  }

  @Override
  public JournalPage read(String cluster, JournalQuery query) {
    return journal.read(cluster, query);
  }
}
