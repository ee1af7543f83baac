package dev.handoff.beacon.transport.aws;

import java.io.IOException;

/** Provides keys for each request, because instance credentials rotate every few hours. */
interface Credentials {

  /**
   * Returns currently valid keys.
   *
   * @throws IOException if none are available
   */
  AwsKeys get() throws IOException;
}
