package io.quorate.client;

/// A host and a port.
record Address(String host, int port) {
    /// @param text `host:port`; an IPv6 host may stand in brackets
    static Address of(String text) {
        int colon = text.lastIndexOf(':');
        String digits = text.substring(colon + 1);
        int port = colon > 0 && digits.matches("[0-9]{1,5}") ? Integer.parseInt(digits) : 0;
        if (port < 1 || port > 65_535 || text.contains("/")) {
            throw new IllegalArgumentException("address '" + text + "' (must be host:port, as in 127.0.0.1:7001)");
        }
        String host = text.substring(0, colon);
        return new Address(host.startsWith("[") && host.endsWith("]") ? host.substring(1, colon - 1) : host, port);
    }
}
