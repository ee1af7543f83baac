package dev.handoff.events.json;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.Strictness;
import com.google.gson.TypeAdapter;
import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonToken;
import com.google.gson.stream.JsonWriter;
import dev.handoff.events.spec.Lifetime;
import dev.handoff.events.spec.Score;
import java.io.IOException;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.function.Function;

/**
 * The JSON codec of all messages. Records become objects, sealed types carry their variant as
 * {@code "type"} in kebab case, enums are written in kebab case, durations and instants as ISO-8601
 * text, scores as numbers (INFINITY is 1000000).
 *
 * <p>Unknown members are ignored, so an older reader accepts a newer writer's output; see also
 * {@link Extensible}. The exception is a spec, in which an unknown member is an error. Null, empty
 * lists and empty maps are omitted, and so is a boolean that is {@link OmittedIfFalse}. Any other
 * missing member is an error, unless its record declares it {@code @Nullable}.
 */
public final class Json {

  /**
   * The maximum length of the input, in characters. No valid message is larger, because a DynamoDB
   * item is limited to 400 KB.
   */
  public static final int MAX_CHARS = 1 << 20;

  private static final Gson GSON = createCodec(new CompleteRecords(/* omitsEmpty= */ true));

  private Json() {}

  static Gson createCodec(CompleteRecords records) {
    return new GsonBuilder()
        .setStrictness(Strictness.STRICT)
        .disableHtmlEscaping()
        .registerTypeAdapterFactory(records)
        .registerTypeAdapterFactory(new SealedTypes())
        .registerTypeAdapterFactory(new KebabEnums())
        .registerTypeAdapterFactory(new StrictScalars())
        .registerTypeAdapterFactory(new ExtensibleTypes())
        .registerTypeAdapter(Duration.class, createStringAdapter(Duration::parse))
        .registerTypeAdapter(Instant.class, createStringAdapter(Instant::parse))
        .registerTypeAdapter(Score.class, new ScoreAdapter().nullSafe())
        .registerTypeAdapter(Lifetime.class, createStringAdapter(Lifetime::parse))
        .create();
  }

  public static String write(Object value) {
    return GSON.toJson(value);
  }

  /** Writes a variant of a sealed type with its {@code "type"}. */
  public static <T> String write(T value, Class<T> sealedType) {
    return GSON.toJson(value, sealedType);
  }

  /**
   * Parses a JSON message of the given type.
   *
   * @throws MalformedMessageException if the text is too long, not JSON, or not a {@code type}
   */
  public static <T> T read(String json, Class<T> type) throws MalformedMessageException {
    String typeName = type.getSimpleName();
    if (json.length() > MAX_CHARS) {
      throw new MalformedMessageException(
          "not a " + typeName + ": " + json.length() + " characters, at most " + MAX_CHARS);
    }
    T value;
    try {
      value = GSON.fromJson(json, type);
    } catch (RuntimeException | StackOverflowError e) {
      // Catch all runtime exceptions, because Gson and the records' constructors use many different
      // exception types to report invalid input.
      throw new MalformedMessageException(
          "not a " + typeName + ": " + JsonMismatchException.innermostMessage(e), e);
    }
    if (value == null) {
      throw new MalformedMessageException("not a " + typeName + ": empty");
    }
    return value;
  }

  private static final class ScoreAdapter extends TypeAdapter<Score> {
    @Override
    public void write(JsonWriter out, Score score) throws IOException {
      out.value(score.value());
    }

    @Override
    public Score read(JsonReader in) throws IOException {
      return new Score(GSON.getAdapter(int.class).read(in));
    }
  }

  private static <T> TypeAdapter<T> createStringAdapter(Function<String, T> parse) {
    return new TypeAdapter<T>() {
      @Override
      public void write(JsonWriter out, T value) throws IOException {
        out.value(value.toString());
      }

      @Override
      public T read(JsonReader in) throws IOException {
        if (in.peek() != JsonToken.STRING) {
          throw new JsonMismatchException(in.getPath(), "a string was expected");
        }
        String path = in.getPath();
        String text = in.nextString();
        try {
          return parse.apply(text);
        } catch (DateTimeException | IllegalArgumentException | ArithmeticException e) {
          throw new JsonMismatchException(path, "'" + text + "' cannot be read", e);
        }
      }
    }.nullSafe();
  }
}
