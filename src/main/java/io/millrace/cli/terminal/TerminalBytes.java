package io.millrace.cli.terminal;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Locale;

/**
 * Escapes untrusted bytes for a terminal: control characters other than line breaks and tabs are shown like {@code
 * \u001b}. In UTF-8, the C1 controls (0x80 to 0x9f) take two bytes, so the first is held until the second arrives. Not
 * thread-safe.
 */
final class TerminalBytes extends FilterOutputStream {
    private static final int UTF8_LEAD_BYTE = 0xc2;
    private static final int DELETE = 0x7f;

    private boolean leadBytePending;

    TerminalBytes(OutputStream terminal) {
        super(terminal);
    }

    @Override
    public void write(int value) throws IOException {
        int one = value & 0xff;
        if (leadBytePending) {
            leadBytePending = false;
            if (one >= 0x80 && one <= 0x9f) {
                writeEscaped(one);
                return;
            }
            out.write(UTF8_LEAD_BYTE);
        }
        if (one == UTF8_LEAD_BYTE) {
            leadBytePending = true;
        } else if ((one < ' ' && one != '\n' && one != '\t') || one == DELETE) {
            writeEscaped(one);
        } else {
            out.write(one);
        }
    }

    private void writeEscaped(int control) throws IOException {
        out.write(String.format(Locale.ROOT, "\\u%04x", control).getBytes(US_ASCII));
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        for (int place = offset; place < offset + length; place++) {
            write(bytes[place]);
        }
    }
}
