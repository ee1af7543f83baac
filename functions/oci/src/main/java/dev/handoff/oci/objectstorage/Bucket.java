package dev.handoff.oci.objectstorage;

import com.oracle.bmc.model.BmcException;
import com.oracle.bmc.objectstorage.ObjectStorage;
import com.oracle.bmc.objectstorage.model.ListObjects;
import com.oracle.bmc.objectstorage.model.ObjectSummary;
import com.oracle.bmc.objectstorage.requests.DeleteObjectRequest;
import com.oracle.bmc.objectstorage.requests.GetObjectRequest;
import com.oracle.bmc.objectstorage.requests.ListObjectsRequest;
import com.oracle.bmc.objectstorage.requests.PutObjectRequest;
import com.oracle.bmc.objectstorage.responses.GetObjectResponse;
import dev.handoff.controller.port.CloudUnavailableException;
import dev.handoff.oci.attempt.RetryingCaller;
import dev.handoff.oci.client.OciClients;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Stores small text objects in the installation's bucket. Object Storage is strongly consistent: a
 * read after an acknowledged write sees it, and so does a listing.
 *
 * <pre>
 * clusters/{cluster}/record           version, writer, record
 * specs/{cluster}                     the text of the last applied spec
 * journal/{cluster}/{newest first}    an entry; the bucket's lifecycle rule removes old ones
 * nodes/{cluster}/{node}/orders|plan  written by the controller for a node
 * nodes/{cluster}/{node}/heard        last heartbeat of a node that stopped sending
 * </pre>
 *
 * Every method throws {@link CloudUnavailableException} if Object Storage refuses the call or does
 * not respond.
 */
public final class Bucket {

  /** The maximum number of object names in one page of a listing. */
  static final int PAGE_SIZE = 1_000;

  /**
   * The name of the response header that holds an object's version. A response must have this
   * header, because the next write would otherwise be unconditional.
   */
  private static final String ETAG = "ETag";

  private final ObjectStorage client;
  private final String namespace;
  private final String bucket;
  private final RetryingCaller calls;

  public Bucket(OciClients clients, RetryingCaller calls) {
    this.client = clients.objectStorage();
    this.namespace = clients.settings().namespace();
    this.bucket = clients.settings().name();
    this.calls = calls;
  }

  /**
   * The content and the version of an object in the bucket.
   *
   * @param etag the object's ETag, which changes with each write
   */
  public record StoredObject(String text, String etag) {}

  /** An object's name and the server's time of its last change. */
  record ListedObject(String name, Instant modified) {}

  /** The bucket's name. */
  String name() {
    return bucket;
  }

  /** Reads an object. Returns empty if it does not exist. */
  public Optional<StoredObject> get(String name) {
    return get(name, null);
  }

  /**
   * Returns the current object, or empty if it does not exist. The content is downloaded only if
   * the cached copy is outdated.
   *
   * @param cachedCopy the cached copy, which is returned if its ETag still matches, or null if
   *     there is no cached copy
   */
  public Optional<StoredObject> get(String name, @Nullable StoredObject cachedCopy) {
    GetObjectRequest.Builder request =
        GetObjectRequest.builder().namespaceName(namespace).bucketName(bucket).objectName(name);
    if (cachedCopy != null) {
      request.ifNoneMatch(cachedCopy.etag());
    }
    return calls.callAllowingError(
        Bucket::isObjectNotFound,
        "reading " + describeObjectLocation(name),
        () -> {
          GetObjectResponse response = client.getObject(request.build());
          return cachedCopy != null && response.isNotModified()
              ? cachedCopy
              : new StoredObject(
                  readBodyText(response), RetryingCaller.requireField(response.getETag(), ETAG));
        });
  }

  private static String readBodyText(GetObjectResponse response) {
    try (InputStream body = response.getInputStream()) {
      return new String(body.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Writes an object unconditionally. */
  public void put(String name, String text) {
    calls.callWithRetries(
        "writing " + describeObjectLocation(name),
        () -> putAndReturnEtag(buildPutRequest(name, text)));
  }

  /** Writes an object that is not JSON, unconditionally. */
  void put(String name, String text, String contentType) {
    calls.callWithRetries(
        "writing " + describeObjectLocation(name),
        () -> putAndReturnEtag(buildPutRequest(name, text).contentType(contentType)));
  }

  /**
   * Creates an object unless it already exists.
   *
   * @return the new object's ETag, or empty if the object exists. An earlier attempt of this call
   *     may have created the object, if its response was lost
   */
  public Optional<String> create(String name, String text) {
    return calls.callAllowingError(
        Bucket::isEtagMismatch,
        "creating " + describeObjectLocation(name),
        () -> putAndReturnEtag(buildPutRequest(name, text).ifNoneMatch("*")));
  }

  /**
   * Replaces an object if it still has the expected ETag.
   *
   * @param etag the expected ETag
   * @return the new ETag, or empty if the object was deleted or changed. An earlier attempt of this
   *     call may have changed the object, if its response was lost
   */
  public Optional<String> replace(String name, String etag, String text) {
    return calls.callAllowingError(
        error -> isEtagMismatch(error) || isObjectNotFound(error),
        "writing " + describeObjectLocation(name),
        () -> putAndReturnEtag(buildPutRequest(name, text).ifMatch(etag)));
  }

  private String putAndReturnEtag(PutObjectRequest.Builder request) {
    return RetryingCaller.requireField(client.putObject(request.build()).getETag(), ETAG);
  }

  private PutObjectRequest.Builder buildPutRequest(String name, String text) {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    return PutObjectRequest.builder()
        .namespaceName(namespace)
        .bucketName(bucket)
        .objectName(name)
        .contentType("application/json")
        .contentLength((long) bytes.length)
        .putObjectBody(new ByteArrayInputStream(bytes));
  }

  /**
   * Deletes an object.
   *
   * @param etag the expected ETag, or null to delete unconditionally
   * @return false if the object has changed or was already gone
   */
  public boolean delete(String name, @Nullable String etag) {
    return calls
        .callAllowingError(
            error -> isEtagMismatch(error) || isObjectNotFound(error),
            "deleting " + describeObjectLocation(name),
            () ->
                client.deleteObject(
                    DeleteObjectRequest.builder()
                        .namespaceName(namespace)
                        .bucketName(bucket)
                        .objectName(name)
                        .ifMatch(etag)
                        .build()))
        .isPresent();
  }

  /** Lists up to {@code maxObjects} objects under a prefix, in ascending order of name. */
  List<ListedObject> list(String prefix, int maxObjects) {
    return list(prefix, null, maxObjects);
  }

  /**
   * Lists up to {@code maxObjects} objects under a prefix, in ascending order of name.
   *
   * @param firstName the lowest name to list, or null to list from the beginning
   */
  List<ListedObject> list(String prefix, @Nullable String firstName, int maxObjects) {
    List<ListedObject> listed = new ArrayList<>();
    String start = firstName;
    do {
      ListObjects page = listPage(prefix, start, Math.min(PAGE_SIZE, maxObjects - listed.size()));
      page.getObjects().forEach(each -> listed.add(toListedObject(each)));
      start = page.getNextStartWith();
    } while (start != null && listed.size() < maxObjects);
    return listed;
  }

  private ListObjects listPage(String prefix, @Nullable String start, int limit) {
    ListObjectsRequest request =
        ListObjectsRequest.builder()
            .namespaceName(namespace)
            .bucketName(bucket)
            .prefix(prefix)
            .start(start)
            .limit(limit)
            .fields("name,timeModified")
            .build();
    return calls.callWithRetries(
        "listing " + describeObjectLocation(prefix),
        () -> client.listObjects(request).getListObjects());
  }

  private static ListedObject toListedObject(ObjectSummary summary) {
    return new ListedObject(
        summary.getName(),
        RetryingCaller.requireField(summary.getTimeModified(), "timeModified").toInstant());
  }

  private String describeObjectLocation(String name) {
    return name + " in the bucket " + bucket;
  }

  /**
   * Returns whether the error means that the object does not exist. The status 404 alone is not
   * enough, because a missing or forbidden bucket also returns 404.
   */
  private static boolean isObjectNotFound(BmcException error) {
    return error.getStatusCode() == 404 && "ObjectNotFound".equals(error.getServiceCode());
  }

  private static boolean isEtagMismatch(BmcException error) {
    return error.getStatusCode() == 412;
  }
}
