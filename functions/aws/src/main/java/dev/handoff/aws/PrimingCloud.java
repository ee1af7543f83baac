package dev.handoff.aws;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import software.amazon.awssdk.http.AbortableInputStream;
import software.amazon.awssdk.http.ExecutableHttpRequest;
import software.amazon.awssdk.http.HttpExecuteRequest;
import software.amazon.awssdk.http.HttpExecuteResponse;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.http.SdkHttpResponse;
import software.amazon.awssdk.utils.StringInputStream;

/**
 * An in-memory fake of DynamoDB, EC2 and SNS that replaces the SDK's HTTP client during {@link
 * FailoverPriming}. It supports only the calls that a failover makes, and ignores the conditions of
 * conditional writes.
 */
final class PrimingCloud implements SdkHttpClient {

  private static final String DESCRIBE_ADDRESSES_RESPONSE =
      """
      <DescribeAddressesResponse><addressesSet><item>
        <allocationId>eipalloc-priming</allocationId>
        <networkInterfaceId>eni-priming-b</networkInterfaceId>
      </item></addressesSet></DescribeAddressesResponse>\
      """;
  private static final String ASSOCIATE_ADDRESS_RESPONSE =
      "<AssociateAddressResponse><associationId>1</associationId></AssociateAddressResponse>";
  private static final String PUBLISH_RESPONSE =
      "<PublishResponse><PublishResult><MessageId>1</MessageId></PublishResult></PublishResponse>";

  /** The names of the key attributes of the clusters table and the nodes table. */
  private static final List<String> KEY_ATTRIBUTES = List.of("cluster", "entry", "node", "kind");

  private final Map<List<JsonElement>, JsonObject> items = new HashMap<>();
  private int alertCount;

  /** Deletes all items from the fake DynamoDB tables. */
  synchronized void clear() {
    items.clear();
  }

  /** Stores an item, which must be in DynamoDB's JSON format, in the fake tables. */
  synchronized void put(JsonObject item) {
    items.put(primaryKeyOf(item), item);
  }

  /** Returns how many alerts were published. */
  synchronized int alertCount() {
    return alertCount;
  }

  @Override
  public ExecutableHttpRequest prepareRequest(HttpExecuteRequest request) {
    String body = readRequestBody(request);
    String answer =
        request
            .httpRequest()
            .firstMatchingHeader("X-Amz-Target")
            .map(target ->
                handleDynamoDbRequest(target, JsonParser.parseString(body).getAsJsonObject())
                    .toString())
            .orElseGet(() -> handleEc2OrSnsRequest(body));
    return new ExecutableHttpRequest() {
      @Override
      public HttpExecuteResponse call() {
        return HttpExecuteResponse.builder()
            .response(SdkHttpResponse.builder().statusCode(200).build())
            .responseBody(AbortableInputStream.create(new StringInputStream(answer)))
            .build();
      }

      @Override
      public void abort() {}
    };
  }

  private synchronized String handleEc2OrSnsRequest(String formBody) {
    if (formBody.contains("Action=Publish")) {
      alertCount++;
      return PUBLISH_RESPONSE;
    }
    return formBody.contains("Action=DescribeAddresses")
        ? DESCRIBE_ADDRESSES_RESPONSE
        : ASSOCIATE_ADDRESS_RESPONSE;
  }

  private synchronized JsonObject handleDynamoDbRequest(String targetHeader, JsonObject request) {
    JsonObject reply = new JsonObject();
    switch (targetHeader.substring(targetHeader.indexOf('.') + 1)) {
      case "PutItem" -> put(request.getAsJsonObject("Item"));
      case "GetItem" -> reply.add("Item", items.get(primaryKeyOf(request.getAsJsonObject("Key"))));
      case "BatchGetItem" ->
          reply.add("Responses", handleBatchGetItem(request.getAsJsonObject("RequestItems")));
      case "UpdateItem" -> {
        JsonObject item = request.getAsJsonObject("Key");
        item.add("orders", request.getAsJsonObject("ExpressionAttributeValues").get(":orders"));
        put(item);
      }
      default -> throw new IllegalStateException("the priming does not know " + targetHeader);
    }
    return reply;
  }

  private JsonObject handleBatchGetItem(JsonObject keysByTable) {
    JsonObject responses = new JsonObject();
    for (String table : keysByTable.keySet()) {
      JsonArray found = new JsonArray();
      for (JsonElement key : keysByTable.getAsJsonObject(table).getAsJsonArray("Keys")) {
        JsonObject item = items.get(primaryKeyOf(key.getAsJsonObject()));
        if (item != null) {
          found.add(item);
        }
      }
      responses.add(table, found);
    }
    return responses;
  }

  private static List<JsonElement> primaryKeyOf(JsonObject item) {
    return KEY_ATTRIBUTES.stream().filter(item::has).map(item::get).toList();
  }

  private static String readRequestBody(HttpExecuteRequest request) {
    try (InputStream in = request.contentStreamProvider().orElseThrow().newStream()) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() {}
}
