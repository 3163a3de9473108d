package io.quorate.core.log;

import io.quorate.core.rule.Rules;

/// Stories about rules. The annotation [Needs] names the rule without which a story fails.
interface RuleStories {
    /// Runs the stories on nodes that keep these rules.
    void keep(Rules rules);
}
