/// The features that a request may use only from some feature level on.
///
/// May use `identity`.
@NullMarked
package io.quorate.core.feature;

import org.jspecify.annotations.NullMarked;
