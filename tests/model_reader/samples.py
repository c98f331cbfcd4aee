"""Short papers, and answers that point at them."""

import json
import re

import agendaparse

MINUTES = """\
# Elmbury Town Council

## Minutes of the Parks Committee held on 4 March 2031

Present: Councillors Ann Ash (Chair), Bo Elm and Cy Fir

Apologies: Councillor Di Oak

## 1. Minutes

RESOLVED that the minutes of the last meeting be signed.

## 2. Allotment rents

The Clerk said that the rents had not changed for six years.

Councillor Elm moved, seconded by Councillor Fir, that the rent be £40 from 1 October.

The motion was CARRIED by 2 votes to 1.

## 3. The bandstand

RESOLVED that the bandstand be painted.
"""

# The same facts in words that the rules do not know.
UNFAMILIAR = """\
# Elmbury Town Council

## Minutes of the Parks Committee held on 4 March 2031

Round the table sat Ann Ash, Bo Elm and Cy Fir, and we missed Di Oak.

## 1. Minutes

Upshot: the minutes of the last meeting are signed.

## 2. Allotment rents

Bo Elm floated a rent of £40 and Cy Fir backed him. Two hands went up for it and one the other way, so it went through.

## 3. The bandstand

Upshot:

(a) the bandstand is painted;

(b) the roof is mended.
"""

MINUTES_ANSWER = {
    "kind": "minutes",
    "council": "@Elmbury Town Council",
    "committee": "@Parks Committee",
    "date": "@4 March 2031",
    "attendance": [
        {
            "status": "present",
            "status_words": "@Present",
            "people": [
                {"name": "@Ann Ash", "role": "chair", "role_words": "@Chair"},
                {"name": "@Bo Elm"},
                {"name": "@Cy Fir"},
            ],
        },
        {"status": "apologies", "status_words": "@Apologies", "people": [{"name": "@Di Oak"}]},
    ],
    "items": [
        {
            "number": "@1^1. Minutes",
            "title": "@Minutes^1. Minutes",
            "resolutions": [{"cue": "@RESOLVED", "text": "@that the minutes ... @be signed."}],
        },
        {
            "number": "@2^2. Allotment",
            "title": "@Allotment rents",
            "motions": [
                {
                    "text": "@that the rent be ... @1 October.",
                    "mover": "@Elm^Elm moved",
                    "seconder": "@Fir^Elm moved",
                    "outcome": "carried",
                    "outcome_words": "@CARRIED",
                    "ayes": {"count": "@2^CARRIED"},
                    "noes": {"count": "@1^CARRIED"},
                }
            ],
        },
        {
            "number": "@3^3. The",
            "title": "@The bandstand",
            "resolutions": [{"cue": "@RESOLVED^be painted", "text": "@that the bandstand be painted."}],
        },
    ],
}

UNFAMILIAR_ANSWER = {
    "kind": "minutes",
    "attendance": [
        {
            "status": "present",
            "status_words": "@Round the table",
            "people": [{"name": "@Ann Ash"}, {"name": "@Bo Elm"}, {"name": "@Cy Fir"}],
        },
        {"status": "absent", "status_words": "@we missed", "people": [{"name": "@Di Oak"}]},
    ],
    "items": [
        {
            "number": "@1^1. Minutes",
            "title": "@Minutes^1. Minutes",
            "resolutions": [{"cue": "@Upshot", "text": "@the minutes of ... @are signed."}],
        },
        {
            "number": "@2^2. Allotment",
            "title": "@Allotment rents",
            "motions": [
                {
                    "text": "@a rent of £40",
                    "mover": "@Bo Elm^floated",
                    "seconder": "@Cy Fir^floated",
                    "outcome": "carried",
                    "outcome_words": "@it went through",
                    "ayes": {"count": "@Two"},
                    "noes": {"count": "@one^floated"},
                }
            ],
        },
        {
            "number": "@3^3. The",
            "title": "@The bandstand",
            "resolutions": [{"cue": "@Upshot^] Upshot:\n", "text": "@(a) the bandstand ... @roof is mended."}],
        },
    ],
}


def pointed(answer, prompt):
    """Turn each "@words" into a pointer at the first block that has them, or "@words^other" at that with the other."""
    if isinstance(answer, dict):
        return {name: pointed(value, prompt) for name, value in answer.items()}
    if isinstance(answer, list):
        return [pointed(value, prompt) for value in answer]
    if not isinstance(answer, str) or not answer.startswith("@"):
        return answer
    blocks = re.findall(r"\[(\d+)[a-z ]*(\] .*?(?:\n|(?= \| \[)))", prompt.partition("# The text")[2])

    def pointer(quote):
        words, _, near = quote.removeprefix("@").partition("^")
        return f"[{next((number for number, text in blocks if (near or words) in text), 1)}] {words}"

    return " ... ".join(map(pointer, answer.split(" ... ")))


class Scripted:
    """A model that gives one answer, or one for each end of a key, and keeps the requests."""

    def __init__(self, answer=None, **by_key):
        self.answer, self.by_key, self.requests = answer, by_key, []

    def __call__(self, request):
        self.requests.append(request)
        answer = next((one for end, one in self.by_key.items() if request.key.endswith(end)), self.answer)
        return answer if isinstance(answer, str) else json.dumps(pointed(answer, request.prompt))


def parse(text, answer, folder, parts=None, profile=None, **settings):
    """Parse a Markdown text with a model that gives this answer."""
    model = answer if callable(answer) else Scripted(answer)
    model = agendaparse.ModelSettings(model, **settings)
    return agendaparse.parse(text.encode(), form="markdown", parts=parts, profile=profile, model=model, answers=folder)


def with_minute(text, fields, folder, *later):
    """Parse the sample minutes with a fourth minute, of which the answer gives these fields."""
    items = [*MINUTES_ANSWER["items"], {"number": "@4^4. Seafront", "title": "@Seafront", **fields}, *later]
    pack = parse(f"{MINUTES}\n## 4. Seafront\n\n{text}\n", MINUTES_ANSWER | {"items": items}, folder)
    assert "items" in pack.sections[0].model.parts
    return pack


def records(pack):
    """A pack without what says how it was read."""
    return pack.model_dump(exclude={"diagnostics", "quality", "sections"})


def codes(pack):
    return [one.code for one in pack.diagnostics if one.code.startswith("model-")]
