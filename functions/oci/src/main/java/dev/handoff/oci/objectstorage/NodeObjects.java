package dev.handoff.oci.objectstorage;

import dev.handoff.oci.objectstorage.Bucket.StoredObject;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Per-node objects, cached by ETag. Nodes read their orders and plans the same way. Only the
 * controller may write these objects.
 */
public final class NodeObjects {

  private final Bucket bucket;
  private final Map<String, StoredObject> cache = new ConcurrentHashMap<>();

  public NodeObjects(Bucket bucket) {
    this.bucket = bucket;
  }

  /** The type of object. */
  public enum Kind {
    /** The node's current orders. */
    ORDERS,
    /** The node's plan: what it runs and monitors. */
    PLAN,
    /** The node's last beat, stored once it is old. */
    HEARD
  }

  /**
   * One object of one node.
   *
   * @param cluster that the node belongs to
   */
  public record ObjectKey(String cluster, String node, Kind kind) {

    /** The object's name in the bucket. */
    public String name() {
      return "nodes/" + cluster + "/" + node + "/" + kind.name().toLowerCase(Locale.ROOT);
    }
  }

  /** Reads the current object, or empty if there is none. */
  public Optional<StoredObject> get(ObjectKey key) {
    Optional<StoredObject> current = bucket.get(key.name(), cache.get(key.name()));
    current.ifPresentOrElse(
        stored -> cache.put(key.name(), stored), () -> cache.remove(key.name()));
    return current;
  }

  /** Returns the cached object, which may be stale. */
  public Optional<StoredObject> getCached(ObjectKey key) {
    return Optional.ofNullable(cache.get(key.name()));
  }

  /** Writes an object unconditionally. */
  public void put(ObjectKey key, String text) {
    bucket.put(key.name(), text);
  }

  /**
   * Replaces or creates an object by compare-and-swap.
   *
   * @param expected the expected object; empty to create
   * @return false on a conflict, possibly with our own attempt whose reply was lost
   */
  public boolean compareAndSwap(ObjectKey key, Optional<StoredObject> expected, String text) {
    Optional<String> etag =
        expected.isPresent()
            ? bucket.replace(key.name(), expected.get().etag(), text)
            : bucket.create(key.name(), text);
    etag.ifPresentOrElse(
        written -> cache.put(key.name(), new StoredObject(text, written)),
        () -> cache.remove(key.name()));
    return etag.isPresent();
  }

  /** Deletes an object, if there is one. */
  public void delete(ObjectKey key) {
    bucket.delete(key.name(), null);
    cache.remove(key.name());
  }
}
