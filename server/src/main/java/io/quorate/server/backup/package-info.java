/// Backups in S3: the objects of one backup ([StoredBackup]), their making ([S3Backups]), the [Schedule], and the way
/// back ([S3Restore]). Only [Bucket] and [S3Credentials] know the S3 library.
///
/// ```
/// BACKUP                    the inventory, written last: without it there is no backup
/// rows/ID/TASK/NUMBER.zst   about 4 MiB of one partition's rows, compressed
/// ```
///
/// May use `config`, `core`, `log`, `net` and `storage`.
@NullMarked
package io.quorate.server.backup;

import org.jspecify.annotations.NullMarked;
