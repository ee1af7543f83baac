package dev.handoff.lab.net;

import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;

/**
 * Requests a URL, with TLS if needed. A status below 400 is a success. Redirects are not followed.
 * Like a browser, the JDK retries once if the connection is reset before the response.
 *
 * @param url the URL to request, with the scheme http or https
 */
public record UrlCall(URI url) implements SteadyCaller.Request {

  private static final int FIRST_ERROR_STATUS = 400;

  @Override
  public boolean succeeds() throws IOException {
    HttpURLConnection connection = (HttpURLConnection) url.toURL().openConnection();
    connection.setConnectTimeout(SteadyCaller.TIMEOUT_MILLIS);
    connection.setReadTimeout(SteadyCaller.TIMEOUT_MILLIS);
    connection.setInstanceFollowRedirects(false);
    connection.setUseCaches(false);
    connection.setRequestProperty("Connection", "close");
    if (connection.getResponseCode() >= FIRST_ERROR_STATUS) {
      return false;
    }
    try (InputStream body = connection.getInputStream()) {
      body.readAllBytes();
    }
    return true;
  }
}
