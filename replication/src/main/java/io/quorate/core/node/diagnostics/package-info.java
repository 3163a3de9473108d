/// Figures, lost writes and discarded writes of a table, collected from all nodes. Begin at [FigureSurvey].
///
/// May use `control.metadata`, `identity`, `log`, `merge`, `node.host`, `node.transport`, `quorum`, `rpc`, `store`,
/// `table`, `time` and `wire`.
@NullMarked
package io.quorate.core.node.diagnostics;

import org.jspecify.annotations.NullMarked;
