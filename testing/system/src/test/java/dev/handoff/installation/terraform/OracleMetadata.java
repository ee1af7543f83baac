package dev.handoff.installation.terraform;

import com.sun.net.httpserver.HttpServer;
import dev.handoff.installation.Program;
import dev.handoff.testing.oci.Principal;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/**
 * A fake metadata service of one instance on Oracle Cloud, with its certificate and key. Written
 * from Oracle's page "Getting Instance Metadata".
 */
final class OracleMetadata implements AutoCloseable {

  private final HttpServer server;

  OracleMetadata(String instance, Path folder) throws IOException {
    Program.shell(
            "openssl req -x509 -newkey rsa:2048 -nodes -keyout key.pem -out cert.pem -subj /CN=%s/OU=opc-tenant:%s"
                .formatted(instance, Principal.TENANCY))
        .output(Files.createDirectories(folder));
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    for (var page : Map.of("key", "key", "cert", "cert", "intermediate", "cert").entrySet()) {
      byte[] pem = Files.readAllBytes(folder.resolve(page.getValue() + ".pem"));
      server.createContext(
          "/opc/v2/identity/" + page.getKey() + ".pem",
          exchange -> {
            try (exchange) {
              exchange.sendResponseHeaders(200, pem.length);
              exchange.getResponseBody().write(pem);
            }
          });
    }
    server.start();
  }

  URI endpoint() {
    return URI.create("http://127.0.0.1:" + server.getAddress().getPort());
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
