"""The one vocabulary for the outcome of a motion, as words and as parts of patterns.

A term of voting such as "defeated" shows a vote by itself. An everyday word such as "rejected" is an outcome only where
something else shows the vote: a seconder, a count or the word "motion". So a pattern that has such evidence uses
`LOST`, `CARRIED` or `OUTCOME`, and one that has none uses `DEFEATED` or `PLAIN_OUTCOME`.

Each part is a group without capture that ignores case, and has no word boundary at either end.
"""

from agendaparse.grammar import lazy_regex as regex

DEFEATED_WORDS = ("lost", "defeated", "negatived", "voted down", "outvoted", "not carried")
FAILED_WORDS = ("fell", "failed", "unsuccessful")
REJECTED_WORDS = ("rejected", "turned down")  # a motion that is carried can itself reject something
LOST_WORDS = (*DEFEATED_WORDS, *FAILED_WORDS, *REJECTED_WORDS)
CARRIED_WORDS = ("carried", "passed", "agreed", "approved", "adopted", "accepted")
PLAIN_OUTCOME_WORDS = ("carried", *DEFEATED_WORDS)

DEFEATED = f"(?i:{regex.any_of(DEFEATED_WORDS)})"
CARRIED = f"(?i:{regex.any_of(CARRIED_WORDS)})"
LOST = rf"(?i:{regex.any_of(LOST_WORDS)}|not\s+{CARRIED})"
PLAIN_OUTCOME = f"(?i:{regex.any_of(PLAIN_OUTCOME_WORDS)})"
OUTCOME = rf"(?i:{regex.any_of(LOST_WORDS)}|(?:not\s+)?{CARRIED})"
