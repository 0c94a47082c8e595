package io.millrace.kafka.net;

import java.io.ByteArrayOutputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;

/**
 * Buffers its output and sends it with one write before the next read. A client that a server rejects in the middle of
 * a TLS handshake then always reads the alert, instead of failing to write its next message.
 */
final class WriteOnReadSocket extends Socket {
    private final ByteArrayOutputStream unsent = new ByteArrayOutputStream();

    WriteOnReadSocket(int port) throws IOException {
        super(InetAddress.getLoopbackAddress(), port);
    }

    @Override
    public OutputStream getOutputStream() {
        return unsent;
    }

    @Override
    public InputStream getInputStream() throws IOException {
        OutputStream output = super.getOutputStream();
        return new FilterInputStream(super.getInputStream()) {
            @Override
            public int read(byte[] bytes, int offset, int length) throws IOException {
                unsent.writeTo(output);
                unsent.reset();
                return super.read(bytes, offset, length);
            }
        };
    }
}
