package dev.handoff.oci.fn;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;

/** Adapts a Unix socket connection for a library that needs a {@link Socket}. */
final class ChannelSocket extends Socket {

  private final SocketChannel channel;

  /**
   * Wraps a channel as a socket.
   *
   * @param channel a connected channel in blocking mode
   */
  ChannelSocket(SocketChannel channel) {
    this.channel = channel;
  }

  @Override
  public InputStream getInputStream() {
    return Channels.newInputStream(channel);
  }

  @Override
  public OutputStream getOutputStream() {
    return Channels.newOutputStream(channel);
  }

  @Override
  public boolean isConnected() {
    return channel.isConnected();
  }

  @Override
  public boolean isClosed() {
    return !channel.isOpen();
  }

  @Override
  public void shutdownInput() throws IOException {
    channel.shutdownInput();
  }

  @Override
  public void shutdownOutput() throws IOException {
    channel.shutdownOutput();
  }

  /**
   * Returns 0, which means no timeout, because the Fn platform at the other end of the socket
   * enforces its own timeout.
   */
  @Override
  public int getSoTimeout() {
    return 0;
  }

  @Override
  public void setSoTimeout(int timeout) {}

  @Override
  public void setSoLinger(boolean on, int linger) {}

  @Override
  public void close() throws IOException {
    channel.close();
  }
}
