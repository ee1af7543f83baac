package dev.handoff.aws.client;

import dev.handoff.aws.client.AwsSettings.Endpoints;
import dev.handoff.aws.local.DynamoDbLocalServer;
import java.net.URI;

/** The settings of an installation on {@link DynamoDbLocalServer}. */
public final class LocalSettings {

  private LocalSettings() {}

  /** Returns settings that point to the shared server, and nowhere for other services. */
  public static AwsSettings of(String tables) {
    return of(tables, DynamoDbLocalServer.shared().endpoint());
  }

  /** Like {@link #of(String)}, for another server or a proxy. */
  public static AwsSettings of(String tables, URI endpoint) {
    URI nowhere = URI.create("http://127.0.0.1:1");
    return new AwsSettings(
        DynamoDbLocalServer.REGION,
        DynamoDbLocalServer.ACCOUNT,
        tables,
        new Endpoints(endpoint, nowhere, nowhere, nowhere, nowhere));
  }
}
