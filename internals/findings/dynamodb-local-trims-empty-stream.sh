#!/bin/bash
# A test begins to read the stream of a new table from its start, before anything is written to it.
# Then another table gets two records, and its own table one. DynamoDB Local now refuses the iterator
# with TrimmedDataAccessException, although no record is older than a second, and none was removed.
# So two tests that share a server fail in turns, depending on which of them writes first.
# Remedy: after that error, ask for a new iterator of the type TRIM_HORIZON. It returns the record.
# The server runs inside the program, without a port. Needs a JDK (17 or later) and Maven.
. "$(dirname "$0")/lib.sh"

echo 'Maven artifact com.amazonaws:DynamoDBLocal:2.6.1'
cat >"$folder/pom.xml" <<'END'
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>findings</groupId>
  <artifactId>stream</artifactId>
  <version>1</version>
  <dependencies>
    <dependency>
      <groupId>com.amazonaws</groupId>
      <artifactId>DynamoDBLocal</artifactId>
      <version>2.6.1</version>
    </dependency>
  </dependencies>
</project>
END
cat >"$folder/EmptyStream.java" <<'END'
import com.amazonaws.services.dynamodbv2.local.embedded.DynamoDBEmbedded;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;

class EmptyStream {
  public static void main(String[] arguments) {
    var server = DynamoDBEmbedded.create(true); // without telemetry
    var db = server.dynamoDbClient();
    var streams = server.dynamoDbStreamsClient();
    for (String name : new String[] {"other", "own"}) {
      db.createTable(t -> t.tableName(name).billingMode("PAY_PER_REQUEST")
          .attributeDefinitions(a -> a.attributeName("id").attributeType("S"))
          .keySchema(k -> k.attributeName("id").keyType("HASH"))
          .streamSpecification(s -> s.streamEnabled(true).streamViewType("NEW_IMAGE")));
    }
    Consumer<String> write = table -> db.putItem(p ->
        p.tableName(table).item(Map.of("id", AttributeValue.fromS("at " + System.nanoTime()))));
    String arn = db.describeTable(d -> d.tableName("own")).table().latestStreamArn();
    String shard =
        streams.describeStream(d -> d.streamArn(arn)).streamDescription().shards().get(0).shardId();
    Supplier<String> start = () -> streams.getShardIterator(g ->
        g.streamArn(arn).shardId(shard).shardIteratorType("TRIM_HORIZON")).shardIterator();
    Consumer<String> read = iterator -> {
      try {
        System.out.println("records: " + streams.getRecords(g -> g.shardIterator(iterator)).records().size());
      } catch (RuntimeException e) {
        System.out.println("error: " + e.getClass().getSimpleName());
      }
    };

    String early = start.get();
    write.accept("other");
    write.accept("other");
    write.accept("own");
    read.accept(early);
    read.accept(start.get());
    System.exit(0);
  }
}
END
(cd "$folder" && mvn --quiet --batch-mode -Dmaven.repo.local="$folder/repository" \
  org.apache.maven.plugins:maven-dependency-plugin:3.8.1:copy-dependencies \
  -DoutputDirectory="$folder/lib" >/dev/null)
(cd "$folder" && DDB_LOCAL_TELEMETRY=0 java -cp 'lib/*' EmptyStream.java 2>/dev/null) |
  grep -E '^(records|error): ' >"$folder/answers"

compare 'The iterator from before the first write' 'records: 1' \
  'error: TrimmedDataAccessException' "$(sed -n 1p "$folder/answers")"
compare 'A new iterator' 'records: 1' 'records: 1' "$(sed -n 2p "$folder/answers")"
