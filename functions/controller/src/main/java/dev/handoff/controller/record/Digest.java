package dev.handoff.controller.record;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/** Computes a short hash that identifies a text by its content. */
public final class Digest {

  private Digest() {}

  /**
   * Returns the first 64 bits of the text's SHA-256, in hexadecimal.
   *
   * @throws AssertionError if the JVM lacks SHA-256, which the Java platform requires
   */
  public static String of(String text) {
    try {
      byte[] hash =
          MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8));
      return HexFormat.of().formatHex(hash, 0, 8);
    } catch (NoSuchAlgorithmException e) {
      throw new AssertionError("every Java platform has SHA-256", e);
    }
  }
}
