package dev.handoff.aws.local;

import dev.handoff.testing.requests.AwsRequestRecorder;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;
import org.jspecify.annotations.Nullable;

/** Records each request as DynamoDB Local reads it, without an extra hop or delay. */
final class RecordingHandler extends Handler.Wrapper {

  RecordingHandler(Handler handler) {
    super(handler);
  }

  @Override
  public boolean handle(Request request, Response response, Callback callback) throws Exception {
    return super.handle(new Recorded(request), response, callback);
  }

  private static final class Recorded extends Request.Wrapper {

    private final ByteArrayOutputStream body = new ByteArrayOutputStream();
    private boolean complete;

    Recorded(Request request) {
      super(request);
    }

    @Override
    public Content.@Nullable Chunk read() {
      Content.Chunk chunk = super.read();
      if (chunk != null && !complete && !Content.Chunk.isFailure(chunk)) {
        ByteBuffer bytes = chunk.getByteBuffer().slice();
        byte[] copy = new byte[bytes.remaining()];
        bytes.get(copy);
        body.writeBytes(copy);
        complete = chunk.isLast();
        if (complete) {
          AwsRequestRecorder.record(
              getMethod(), getHttpURI().toURI(), getHeaders()::get, body.toByteArray());
        }
      }
      return chunk;
    }
  }
}
