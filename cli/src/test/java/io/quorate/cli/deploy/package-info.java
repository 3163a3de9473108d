/// The ways onto a user's machines: tarball, Maven artifacts, image, Compose file, Helm chart, dashboard and alerts.
///
/// Begin at [Release], which builds one tarball for all of these tests. They need no container engine: a [Container] is
/// a process of the image's files, on a loopback address of its own.
@NullMarked
package io.quorate.cli.deploy;

import org.jspecify.annotations.NullMarked;
