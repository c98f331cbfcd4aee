"""Say what a meeting did with each clause that was recommended to it.

`judge.verdicts_on` weighs four kinds of evidence:

1. `planning`: the outcome of an application, against the one that was recommended.
2. `references`: words that name a recommendation without repeating it, as in "that recommendation 2 be deferred".
3. `passages` and `changes`: the parts of the decisions that repeat a clause, and how they differ from it.
4. Motions that were lost, and the deferral of the whole item.

A false verdict is much worse than none, so a difference that no rule explains gives none. Only archives use this
package, and it needs their libraries.
"""
