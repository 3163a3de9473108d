/// Values: the conversion between Spark's types and the bytes in the store, and the inference of types.
///
/// Begin at [Values]. [Scalars] has the text of each simple type, [Json] that of nested ones. [Shape] infers a type.
/// [Spelling] matches names.
/// [Numerals] has the rule for numbers, and [Texts] that for dates; `batch sql` applies both to files, too.
/// They mark a column with its [Form], or with a [Doubt] or as a [DateText], for which [Uses] refuses a query.
/// A conversion never changes a value: it throws a [Misfit] instead.
///
/// May use nothing. Used by `store`, `read` and `write`.
@NullMarked
package io.quorate.spark.value;

import org.jspecify.annotations.NullMarked;
