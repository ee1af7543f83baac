package dev.handoff.lab.screen;

import dev.handoff.lab.Lab;
import dev.handoff.ui.client.ClusterClient;
import java.io.BufferedReader;
import java.io.IOException;
import java.util.function.Consumer;

/** Runs the lab without a terminal, with line-based input and output. */
public final class LineMode {

  private LineMode() {}

  /**
   * Reads and runs commands until the end of the input or {@code quit}.
   *
   * @throws IOException if the input cannot be read
   */
  public static void run(Lab lab, ClusterClient client, BufferedReader in, Consumer<String> out)
      throws IOException {
    LabHelp.welcomeLines(lab).forEach(out);
    Prompt prompt = new Prompt(lab, client, out);
    boolean keepRunning = true;
    while (keepRunning) {
      String line = in.readLine();
      keepRunning = line != null && prompt.runCommand(line);
    }
  }
}
