"""The applications that are read from one minute of a parish."""

from tests.extractors.minutes.build import minutes_of

PORCH = "Erection of a porch at 4 Mill Lane"
GARAGE = "Erection of a garage at 9 Ash Road"
STABLE = "Erection of a stable at 2 Elm Road"


def applications(*body, title="Planning"):
    opening = "# Wickmere Parish Council\nPresent: Councillors Roe and Lee\n**1. Apologies**\nThere were none."
    minutes = minutes_of(opening, f"**2. {title}**", *body, "**3. Urgent business**\nNone.")
    return [application for item in minutes.items for application in item.applications]


def subjects(*body, **options):
    return [(found.site, found.proposal) for found in applications(*body, **options)]


def comments(*body, **options):
    return [found.outcome_raw for found in applications(*body, **options)]
