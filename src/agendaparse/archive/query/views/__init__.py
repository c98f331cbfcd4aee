"""The views that answer common questions. Each function returns rows, to which `Tables` adds their file."""

from typing import Final

from agendaparse.archive.query.views.clauses import decision_clauses
from agendaparse.archive.query.views.figures import figures
from agendaparse.archive.query.views.members import attendance_rates, member_votes
from agendaparse.archive.query.views.payments import payments
from agendaparse.archive.query.views.plans import plan_outcomes
from agendaparse.archive.query.views.recommendations import recommendation_outcomes

VIEWS: Final = {
    view.__name__: view
    for view in (
        member_votes,
        attendance_rates,
        recommendation_outcomes,
        plan_outcomes,
        payments,
        decision_clauses,
        figures,
    )
}
