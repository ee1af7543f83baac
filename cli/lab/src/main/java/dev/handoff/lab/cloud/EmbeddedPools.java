package dev.handoff.lab.cloud;

import dev.handoff.controller.memory.MemoryPools;
import dev.handoff.events.Notice;
import dev.handoff.ui.http.LocalHttpServer;
import dev.handoff.ui.http.LocalHttpServer.Reply;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Simulates the Auto Scaling API, and the part of EC2's metadata service that a pool member reads.
 */
public final class EmbeddedPools extends MemoryPools {
  private static final String PATH = "/metadata";

  private final LocalHttpServer server;
  private final Map<String, Notice> notices = new ConcurrentHashMap<>();

  EmbeddedPools(LocalHttpServer server) {
    this.server = server;
    server.addHandler(PATH, request -> handleMetadataRequest(request.path()));
  }

  /** Returns the URL of an instance's simulated metadata service. */
  String metadataUrl(String instance) {
    return server.url() + PATH + "/" + instance;
  }

  /** Publishes a termination or spot interruption notice in the metadata of an instance. */
  public void publishNotice(String instance, Notice notice) {
    notices.put(instance, notice);
  }

  private Reply handleMetadataRequest(String path) {
    String[] parts = path.split("/latest/", 2);
    Notice notice = notices.get(parts[0]);
    String body =
        switch (parts[parts.length - 1]) {
          case "api/token" -> "lab";
          case "meta-data/instance-id" -> parts[0];
          case "meta-data/autoscaling/target-lifecycle-state" ->
              notice == Notice.LIFECYCLE ? "Terminated" : "InService";
          case "meta-data/spot/instance-action" ->
              notice == Notice.INTERRUPTION ? "{\"action\": \"terminate\"}" : null;
          default -> null;
        };
    return body == null ? Reply.refused(404, "not found") : new Reply(200, body);
  }
}
