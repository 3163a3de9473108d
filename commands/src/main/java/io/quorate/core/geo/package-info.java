/// Positions on the earth, and the cells by which sorted sets order them.
///
/// Begin at [GeoCell], the cell of a grid, whose number is a score. [GeoShape] is an area and tells which cells contain
/// it. May use nothing of Quorate. Used by `command`. The numbers are those of Redis, so scores may come from there.
@NullMarked
package io.quorate.core.geo;

import org.jspecify.annotations.NullMarked;
