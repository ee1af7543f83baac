package dev.handoff.tools.acceptance.terraform;

import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/**
 * A backup of Terraform's state. Terraform writes the file in place, so a kill can leave a
 * truncated file that it refuses to read.
 */
final class StateCopy {

  private final Path state;
  private final Path copy;

  StateCopy(Path module) {
    this.state = module.resolve("terraform.tfstate");
    this.copy = module.resolve("terraform.tfstate.good");
  }

  /** Updates the backup, unless the file is being written. */
  void take() {
    try {
      if (Files.exists(state)) {
        String text = Files.readString(state);
        if (isComplete(text)) {
          Path next = Files.writeString(copy.resolveSibling("terraform.tfstate.next"), text);
          Files.move(next, copy, StandardCopyOption.ATOMIC_MOVE);
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(state + " cannot be copied", e);
    }
  }

  /** Replaces a truncated file with the backup. Returns whether it was truncated. */
  boolean restore() {
    try {
      if (!Files.exists(state) || isComplete(Files.readString(state))) {
        return false;
      }
      if (Files.exists(copy)) {
        Files.copy(copy, state, StandardCopyOption.REPLACE_EXISTING);
      } else {
        Files.delete(state);
      }
      return true;
    } catch (IOException e) {
      throw new UncheckedIOException(state + " cannot be restored", e);
    }
  }

  private static boolean isComplete(String text) {
    try {
      return JsonParser.parseString(text) instanceof JsonObject;
    } catch (JsonParseException e) {
      return false;
    }
  }
}
