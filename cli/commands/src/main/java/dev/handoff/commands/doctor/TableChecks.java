package dev.handoff.commands.doctor;

import dev.handoff.aws.dynamodb.Tables;
import java.util.ArrayList;
import java.util.List;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.ResourceNotFoundException;
import software.amazon.awssdk.services.dynamodb.model.StreamViewType;
import software.amazon.awssdk.services.dynamodb.model.TableDescription;
import software.amazon.awssdk.services.dynamodb.model.TableStatus;
import software.amazon.awssdk.services.dynamodb.model.TimeToLiveStatus;

/** Checks the configuration of the state store's two DynamoDB tables. */
final class TableChecks {

  private static final String AREA = "tables";
  private static final String REDEPLOY_FIX = "deploy the installation again";

  private final DynamoDbClient client;
  private final Tables tables;

  TableChecks(DynamoDbClient client, Tables tables) {
    this.client = client;
    this.tables = tables;
  }

  List<Check> run() {
    List<Check> checks = new ArrayList<>();
    checkTable(tables.nodes(), checks);
    checkTable(tables.clusters(), checks);
    checkTimeToLive(checks);
    return checks;
  }

  private void checkTable(String table, List<Check> checks) {
    try {
      TableDescription description =
          client.describeTable(describe -> describe.tableName(table)).table();
      checks.add(
          table.equals(tables.nodes())
              ? checkNodesTable(description)
              : checkClustersTable(description));
    } catch (ResourceNotFoundException e) {
      checks.add(
          Check.fail(
              AREA,
              "there is no table " + table,
              "check the deployment and the region, or deploy again"));
    } catch (SdkException e) {
      checks.add(resultForFailedLookup("describe " + table, "dynamodb:DescribeTable", e));
    }
  }

  static Check checkNodesTable(TableDescription table) {
    String name = table.tableName();
    if (table.tableStatus() != TableStatus.ACTIVE) {
      return failureForInactiveTable(table);
    }
    boolean streamEnabled =
        table.streamSpecification() != null
            && Boolean.TRUE.equals(table.streamSpecification().streamEnabled());
    if (!streamEnabled) {
      return Check.fail(
          AREA, name + " has no stream: urgent heartbeats trigger nothing", REDEPLOY_FIX);
    }
    return table.streamSpecification().streamViewType() == StreamViewType.NEW_IMAGE
        ? Check.ok(AREA, name + " exists, and its stream is on")
        : Check.fail(
            AREA,
            "the stream of %s shows %s, not NEW_IMAGE"
                .formatted(name, table.streamSpecification().streamViewTypeAsString()),
            REDEPLOY_FIX);
  }

  static Check checkClustersTable(TableDescription table) {
    if (table.tableStatus() != TableStatus.ACTIVE) {
      return failureForInactiveTable(table);
    }
    boolean indexed =
        table.globalSecondaryIndexes().stream()
            .anyMatch(index -> "clusters".equals(index.indexName()));
    return indexed
        ? Check.ok(AREA, table.tableName() + " exists, and has its cluster index")
        : Check.fail(
            AREA,
            table.tableName() + " has no index 'clusters': the schedule finds no cluster",
            REDEPLOY_FIX);
  }

  private static Check failureForInactiveTable(TableDescription table) {
    return Check.fail(
        AREA,
        table.tableName() + " is " + table.tableStatusAsString(),
        "wait until it is ACTIVE; if its key is inaccessible, restore access to the " + "key");
  }

  private void checkTimeToLive(List<Check> checks) {
    String table = tables.clusters();
    try {
      TimeToLiveStatus status =
          client
              .describeTimeToLive(describe -> describe.tableName(table))
              .timeToLiveDescription()
              .timeToLiveStatus();
      if (status != TimeToLiveStatus.ENABLED) {
        checks.add(
            Check.warn(
                AREA,
                "%s keeps its history for ever: TTL is %s".formatted(table, status),
                "aws dynamodb update-time-to-live --table-name "
                    + table
                    + " --time-to-live-specification Enabled=true,AttributeName=expires"));
      }
    } catch (ResourceNotFoundException e) {
      // Ignore the missing table, because checkTable has already reported it.
    } catch (SdkException e) {
      checks.add(
          resultForFailedLookup("read the TTL of " + table, "dynamodb:DescribeTimeToLive", e));
    }
  }

  private static Check resultForFailedLookup(String operation, String iamAction, SdkException e) {
    boolean forbidden =
        e instanceof AwsServiceException service
            && service.awsErrorDetails() != null
            && "AccessDeniedException".equals(service.awsErrorDetails().errorCode());
    return forbidden
        ? Check.warn(AREA, "you may not " + operation, "to have it checked, ask for " + iamAction)
        : Check.fail(
            AREA, "cannot " + operation + ": " + e.getMessage(), "check your network connection");
  }
}
