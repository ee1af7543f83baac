package dev.handoff.aws.dynamodb;

/**
 * The names and the layout of the two DynamoDB tables, which the beacon and the templates in {@code
 * infra} share.
 *
 * <pre>
 * {prefix}-nodes      node | kind
 *   ARN | beat                beat, by, urgent
 *   controller/ARN | orders   orders, ordersIncarnation, ordersRevision, by
 *   controller/ARN | plan     plan, planVersion, by
 * {prefix}-clusters   cluster | entry     GSI clusters: registry | cluster, keys only
 *   record            version, record, writer, registry
 *   spec              yaml
 *   journal#%016d.%d  json, expires (TTL)
 * </pre>
 *
 * <p>{@code ARN} is the ARN of the node's instance. A node's role may write under its own ARN only.
 * The role may read every node's heartbeat, but only its own orders and plan.
 *
 * @param prefix the common prefix of the two table names
 */
public record Tables(String prefix) {

  static final String NODE = "node";
  static final String KIND = "kind";
  static final String BEAT = "beat";
  static final String ORDERS = "orders";
  static final String PLAN = "plan";

  /** Key prefix of the items that the controller writes for a node. */
  static final String CONTROLLER_KEY_PREFIX = "controller/";

  static final String BY = "by";
  static final String BY_CONTROLLER = "controller";

  static final String CLUSTER = "cluster";
  static final String ENTRY = "entry";

  /**
   * The partition key attribute of the index that lists the clusters. Only cluster records have
   * this attribute, so the index holds one small entry per cluster.
   */
  static final String REGISTRY = "registry";

  static final String REGISTRY_INDEX = "clusters";
  static final String EXPIRES = "expires";

  /** DynamoDB's maximum item size in bytes, including the attribute names. */
  static final int MAX_ITEM_BYTES = 400 * 1024;

  /** Bytes reserved for an item's keys and small attributes. */
  static final int OVERHEAD_BYTES = 2 * 1024;

  /** Returns the name of the table for heartbeats, orders and plans. */
  public String nodes() {
    return prefix + "-nodes";
  }

  /** Returns the name of the controller's state table. */
  public String clusters() {
    return prefix + "-clusters";
  }
}
