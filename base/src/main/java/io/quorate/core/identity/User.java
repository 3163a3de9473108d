package io.quorate.core.identity;

/// A user of the database, on whose behalf a request is carried out. Access is decided by user.
public record User(String name) {
    /// The user of every client that has authenticated, or need not.
    public static final User DEFAULT = new User("default");

    /// The user of clients that have yet to authenticate.
    public static final User ANONYMOUS = new User("");

    /// The user of a command that another node has admitted already. No other name has a space.
    public static final User NODE = new User("another node");
}
