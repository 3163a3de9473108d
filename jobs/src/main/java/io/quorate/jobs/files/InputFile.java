package io.quorate.jobs.files;

import static org.apache.commons.io.ByteOrderMark.UTF_16BE;
import static org.apache.commons.io.ByteOrderMark.UTF_16LE;
import static org.apache.commons.io.ByteOrderMark.UTF_32BE;
import static org.apache.commons.io.ByteOrderMark.UTF_32LE;

import io.quorate.jobs.run.Refusal;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.io.Serializable;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.Set;
import org.apache.commons.compress.compressors.CompressorException;
import org.apache.commons.compress.compressors.CompressorStreamFactory;
import org.apache.commons.io.ByteOrderMark;
import org.apache.commons.io.IOUtils;
import org.apache.commons.io.input.BOMInputStream;
import org.apache.commons.io.input.ProxyInputStream;
import org.apache.commons.lang3.StringUtils;
import org.apache.hadoop.fs.Path;
import org.apache.spark.TaskContext;
import org.apache.spark.util.SerializableConfiguration;

/// A file that the driver or an executor can open.
///
/// @param name the file as the user knows it, for messages
record InputFile(Path path, String name, SerializableConfiguration hadoop) implements Serializable {
    static final String UTF_8 = "UTF-8";
    /// Stands for bytes that are not valid in a file's encoding. No text has this character itself.
    static final String INVALID = "\0";

    private static final int BUFFER_BYTES = 1 << 16;

    /// The library knows more kinds, but takes text that begins with `x^` for one of them.
    private static final Set<String> COMPRESSIONS = Set.of("gz", "bzip2", "xz", "zstd", "lz4-framed");

    /// The file's bytes, decompressed.
    InputStream open() throws IOException {
        return decompressed(stored());
    }

    /// The encoding that the file's byte order mark names.
    Optional<String> markedEncoding() throws IOException {
        try (BOMInputStream in = withoutMark(open())) {
            return Optional.ofNullable(in.getBOMCharsetName());
        }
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
            String kind = compression(in);
            // `true`: a file may consist of several compressed parts.
            return COMPRESSIONS.contains(kind)
                    ? new CompressorStreamFactory(true).createCompressorInputStream(kind, in)
                    : in;
        } catch (IOException failure) {
            in.close();
            throw failure;
        }
    }

    private static String compression(BufferedInputStream in) {
        try {
            return CompressorStreamFactory.detect(in);
        } catch (CompressorException none) {
            return "none";
        }
    }

    private static Reader decoded(InputStream bytes, String encoding) throws IOException {
        CharsetDecoder decoder = Charset.forName(encoding)
                .newDecoder()
                .onMalformedInput(CodingErrorAction.REPLACE)
                .onUnmappableCharacter(CodingErrorAction.REPLACE)
                .replaceWith(INVALID);
        return new InputStreamReader(withoutMark(bytes), decoder);
    }

    private static BOMInputStream withoutMark(InputStream bytes) throws IOException {
        return BOMInputStream.builder()
                .setInputStream(bytes)
                .setByteOrderMarks(ByteOrderMark.UTF_8, UTF_16LE, UTF_16BE, UTF_32LE, UTF_32BE)
                .get();
    }
}
