package dev.handoff.oci.objectstorage;

import dev.handoff.oci.objectstorage.Bucket.StoredObject;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Reads and writes each node's objects in the bucket: its orders, its plan and a copy of its last
 * heartbeat. Objects are cached and revalidated by ETag, which is also how nodes read their orders
 * and plans. Only the controller may write these objects.
 */
public final class NodeObjects {

  private final Bucket bucket;
  private final Map<String, StoredObject> cache = new ConcurrentHashMap<>();

  public NodeObjects(Bucket bucket) {
    this.bucket = bucket;
  }

  /** The kinds of object that the bucket holds for each node. */
  public enum Kind {
    /** The node's current orders. */
    ORDERS,
    /**
     * The node's plan, which is the part of the spec that the node needs to run and monitor its
     * services.
     */
    PLAN,
    /**
     * A copy of the node's last heartbeat, which is saved when the node has sent no heartbeat for
     * over a minute.
     */
    HEARD
  }

  /**
   * Identifies one of a node's objects in the bucket.
   *
   * @param cluster the name of the cluster that the node belongs to
   */
  public record ObjectKey(String cluster, String node, Kind kind) {

    /** The object's name in the bucket. */
    public String name() {
      return "nodes/" + cluster + "/" + node + "/" + kind.name().toLowerCase(Locale.ROOT);
    }
  }

  /**
   * Returns the current object from the bucket, or empty if it does not exist, and updates the
   * cache.
   */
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
   * @param expected the object that must currently be stored, or empty if the object must not exist
   *     yet
   * @return true if the object was written, or false on a conflict. An earlier attempt of this call
   *     may have caused the conflict, if its response was lost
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
