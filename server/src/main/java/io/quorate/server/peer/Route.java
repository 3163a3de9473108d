package io.quorate.server.peer;

import io.quorate.core.control.metadata.Addresses.Endpoint;

/// The way by which a connection to a node has come up, so that another can take it without a name lookup.
///
/// @param dialled the address as it was given, whose host the node's certificate names
/// @param resolved the address of the socket
record Route(Endpoint dialled, Endpoint resolved, boolean isEncrypted) {}
