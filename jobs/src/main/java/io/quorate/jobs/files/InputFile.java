package io.quorate.jobs.files;

import io.quorate.jobs.run.Refusal;
import java.io.BufferedInputStream;
import java.io.BufferedReader;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.io.Serializable;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.apache.commons.compress.compressors.CompressorStreamFactory;
import org.apache.commons.io.IOUtils;
import org.apache.commons.io.input.ProxyInputStream;
import org.apache.commons.lang3.StringUtils;
import org.apache.hadoop.fs.Path;
import org.apache.spark.TaskContext;
import org.apache.spark.util.SerializableConfiguration;

/// A file that the driver or an executor can open.
///
/// @param name the file as the user knows it, for messages
record InputFile(Path path, String name, SerializableConfiguration hadoop) implements Serializable {
    private static final int BUFFER_BYTES = 1 << 16;
    private static final int SIGNATURE_BYTES = 10;
    private static final char BYTE_ORDER_MARK = '\uFEFF';

    /// The kinds of compression, by a pattern of their first bytes.
    private static final Map<String, String> COMPRESSIONS = Map.of(
            "\\x1f\\x8b", CompressorStreamFactory.GZIP,
            "BZh[1-9]1AY&SY", CompressorStreamFactory.BZIP2,
            "\\xfd7zXZ", CompressorStreamFactory.XZ,
            "\\x28\\xb5\\x2f\\xfd", CompressorStreamFactory.ZSTANDARD,
            "\\x04\\x22\\x4d\\x18", CompressorStreamFactory.LZ4_FRAMED);

    /// The file's bytes, decompressed.
    InputStream open() throws IOException {
        return decompressed(stored());
    }

    /// The file's text, without a byte-order mark.
    Reader openText(String encoding) throws IOException {
        return decoded(open(), encoding);
    }

    /// As [#openText], in a task. The bytes count as the task's input, and the task's end closes the file.
    Reader openTextInTask(String encoding) throws IOException {
        TaskContext task = TaskContext.get();
        InputStream counted = new ProxyInputStream(stored()) {
            @Override
            protected void afterRead(int count) {
                if (count > 0) task.taskMetrics().inputMetrics().incBytesRead(count);
            }
        };
        Reader text = decoded(decompressed(counted), encoding);
        task.addTaskCompletionListener(ended -> {
            IOUtils.closeQuietly(text);
        });
        return text;
    }

    /// The first bytes, decompressed, as characters of ISO 8859-1.
    String head(int bytes) {
        try (InputStream in = open()) {
            return new String(in.readNBytes(bytes), StandardCharsets.ISO_8859_1);
        } catch (IOException failure) {
            throw unreadable(failure);
        }
    }

    Refusal refusal(String cause) {
        return new Refusal(name + ": " + cause);
    }

    Refusal refusal(long line, String cause) {
        return new Refusal(place(line) + ": " + cause);
    }

    /// A line of the file, as messages name it.
    String place(long line) {
        return name + ", line " + line;
    }

    Refusal unreadable(IOException failure) {
        String cause = failure instanceof EOFException ? "the file is cut off" : failure.getMessage();
        return new Refusal(name + ": cannot be read: " + cause, failure);
    }

    /// A value in quotes, cut to a length that suits a message.
    static String quote(String value) {
        return "'" + StringUtils.abbreviate(value, 40) + "'";
    }

    private InputStream stored() throws IOException {
        return Locations.fileSystem(path, hadoop.value()).open(path);
    }

    private static InputStream decompressed(InputStream stored) throws IOException {
        var in = new BufferedInputStream(stored, BUFFER_BYTES);
        try {
            in.mark(SIGNATURE_BYTES);
            String signature = new String(in.readNBytes(SIGNATURE_BYTES), StandardCharsets.ISO_8859_1);
            in.reset();
            for (var kind : COMPRESSIONS.entrySet()) {
                if (signature.matches("(?s)" + kind.getKey() + ".*")) {
                    // `true`: a file may consist of several compressed parts.
                    return new CompressorStreamFactory(true).createCompressorInputStream(kind.getValue(), in);
                }
            }
            return in;
        } catch (IOException failure) {
            in.close();
            throw failure;
        }
    }

    private static Reader decoded(InputStream bytes, String encoding) throws IOException {
        var text = new BufferedReader(
                new InputStreamReader(bytes, Charset.forName(encoding).newDecoder()), BUFFER_BYTES);
        try {
            text.mark(1);
            if (text.read() != BYTE_ORDER_MARK) text.reset();
            return text;
        } catch (IOException failure) {
            text.close();
            throw failure;
        }
    }
}
