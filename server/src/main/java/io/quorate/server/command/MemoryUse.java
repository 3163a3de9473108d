package io.quorate.server.command;

import io.quorate.core.shard.cache.Caches;
import io.quorate.core.table.TableName;

/// The memory that `INFO` and `MEMORY STATS` report.
///
/// @param usedBytes the size of `default` if `maxmemory` bounds that, because alerts compare the two; else
///     `processBytes`
/// @param datasetBytes that size, too; without a bound, the writes that the store lacks
/// @param processBytes heap, buffers and the store's memory
record MemoryUse(long usedBytes, long peakBytes, long datasetBytes, long processBytes, long residentBytes) {
    static MemoryUse of(Host host, Totals all) {
        Facts facts = host.facts();
        long resident = facts.vitals().residentBytes();
        long process = facts.heapBytes() + facts.bufferBytes() + facts.vitals().storeBytes();
        if (!new MaxMemory(host).capacity().isBounded()) {
            long peak = Math.max(process, facts.heapBytesMax());
            return new MemoryUse(process, peak, all.rows().overlayBytes(), process, resident);
        }
        Caches caches = host.shard().caches();
        long used = caches.usedBytes(TableName.DEFAULT);
        return new MemoryUse(used, caches.peakBytes(TableName.DEFAULT), used, process, resident);
    }

    double fragmentation() {
        return (double) residentBytes / (double) Math.max(1, processBytes);
    }
}
