package dev.handoff.aws.dynamodb;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;

/** Reads and builds the attributes of DynamoDB items. */
final class Items {

  private Items() {}

  static AttributeValue stringValue(String value) {
    return AttributeValue.fromS(value);
  }

  static AttributeValue numberValue(long value) {
    return AttributeValue.fromN(Long.toString(value));
  }

  static @Nullable String readString(Map<String, AttributeValue> item, String name) {
    AttributeValue value = item.get(name);
    return value == null ? null : value.s();
  }

  /**
   * Returns the value of a numeric attribute, or zero if the attribute is absent. Zero is
   * unambiguous, because versions and revisions are never zero.
   */
  static long readNumber(Map<String, AttributeValue> item, String name) {
    AttributeValue value = item.get(name);
    return value == null || value.n() == null ? 0 : Long.parseLong(value.n());
  }

  /**
   * Returns whether an item that has this text as its only large attribute stays within DynamoDB's
   * item size limit.
   */
  static boolean fitsInItem(String text) {
    return utf8Length(text) + Tables.OVERHEAD_BYTES <= Tables.MAX_ITEM_BYTES;
  }

  static int utf8Length(String text) {
    return text.getBytes(StandardCharsets.UTF_8).length;
  }
}
