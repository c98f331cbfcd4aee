"""Say what a meeting did with each clause that was recommended to it.

    Recommended:  (a) Let the pier for £900 a year.   (b) Sell the crane.
    Decided:      that the pier be let for £700 a year, and that recommendation (b) be deferred.
    Verdicts:     (a) amended                         (b) deferred

`judge.RULES` lists the kinds of evidence, the strongest first. The other modules prepare them:

1. `wording` reduces a text to its terms and main verbs.
2. `requests` reads what each clause asks. `decision_words` completes the decisions, and `passages` cuts them up.
3. `alignment` pairs the two, and `comparison` and `differences` say what a pair amounts to, apart from `slips`.
4. `references` and `by_reference` read what is decided without being repeated, and `planning` compares outcomes.
5. `evidence` holds these results for one item, and `changed_words` picks out what an amendment changed.

A false verdict is much worse than none, so a difference that no rule explains gives none. Only archives use this
package, and it needs their libraries.
"""
