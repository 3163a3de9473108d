package io.quorate.core.acl;

/// The reason why a rule is refused, on its way to the code that knows the rule's place: see [RuleException].
final class WrongRule extends RuntimeException {
    private static final long serialVersionUID = 1;

    WrongRule(String reason) {
        super(reason, null, false, false);
    }

    static WrongRule syntax() {
        return new WrongRule("Syntax error");
    }

    static WrongRule unknownName() {
        return new WrongRule("Unknown command or category name in ACL");
    }

    /// @param things `keys` or `channels`
    /// @param list Redis's word for the entries of the list
    static WrongRule afterAll(String things, String list) {
        return new WrongRule("Adding a pattern after the * pattern (or the 'all" + things + "' flag) is not valid and"
                + " does not have any effect. Try 'reset" + things + "' to start with an empty list of " + list);
    }
}
