"""Find those who are named in a vote, but are not listed as present."""

from __future__ import annotations

from collections.abc import Iterator

from agendaparse.grammar.names.spellings import names_agree
from agendaparse.models import AgendaPack, Diagnostic


def absent_voters(pack: AgendaPack) -> Iterator[Diagnostic]:
    """Yield a finding for each set of minutes that has such voters, unless nobody was read as present."""
    for minutes in pack.minutes:
        present = [entry.person.name for entry in minutes.attendance if entry.status in ("present", "virtual")]
        votes = [motion.vote for item in minutes.items for motion in item.motions if motion.vote and present]
        sides = ((side, vote) for vote in votes for side in (vote.ayes, vote.noes, vote.abstentions))
        voters = {person.name: vote.where for side, vote in sides for person in side.people}
        if absent := [name for name in voters if not any(names_agree(name, other) for other in present)]:
            message = f"Named in a vote, but not listed as present: {', '.join(absent)}."
            yield Diagnostic(code="voter-not-present", message=message, where=voters[absent[0]])
