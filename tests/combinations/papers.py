"""Make small papers from known facts, in random combinations of ordinary styles.

No choice here is rare; only a combination may be new to the parser. Each function takes a `random.Random`.
"""

import re
from collections.abc import Callable
from typing import NamedTuple

THINGS = [
    "the Tree Strategy", "the new fees", "the report", "the revised policy at Appendix 1", "a budget of £40,000",
    "the capital programme for 2031/32", "the response to the consultation",
    "the changes to the scheme for residents' parking that are set out in paragraphs 4.2 to 4.9 of the report",
]  # fmt: skip
VERBS = ["approve", "note", "endorse", "agree", "adopt", "support"]
LABELS = [
    "(a) (b) (c) (d)", "a) b) c) d)", "(i) (ii) (iii) (iv)", "i. ii. iii. iv.", "(1) (2) (3) (4)", "1. 2. 3. 4.",
    "2.1 2.2 2.3 2.4", "A. B. C. D.", "• • • •",
]  # fmt: skip
CLAUSE_ENDS = [(";", "; and", "."), (";", ";", "."), (".", ".", "."), (",", ", and", "."), ("", "", "")]
PEOPLE = [
    "Ann Ashby", "Tom Birch", "Priya Nair", "Huw Price-Evans", "Mary O'Neill", "Ian McLeod", "Olu Adeyemi",
    "Jane Hall", "Mark Green", "Zofia Nowak", "Paul King", "Sue Ward",
]  # fmt: skip
NOTES = [[""], [""], [" (Labour)", " (Conservative)", " (Green)"], [" (Castle Hill)", " (Abbey)", " (Wenbury North)"]]
SEPARATORS = [(", ", " and "), (", ", ", "), ("; ", "; "), (", ", " & "), ("\n", "\n")]
CHAIRS = [(" (Chair)", " (Vice-Chair)"), (" (Chairman)", " (Vice Chairman)"), (" (in the Chair)", " (Deputy Chair)")]
TITLES = [
    "Budget Monitoring", "Annual Report of the Head of Audit", "Work Programme", "Questions from Members",
    "Council Tax Base 2032/33", "20 mph Limits", "Petitions", "Land at 14 Mill Lane, Wenbury", "Members' Allowances",
    "Exempt Accommodation Review", "Private Sector Housing", "Confidential Reporting Policy", "Local Plan Part 2",
]  # fmt: skip
COUNCIL = "# Brackenshire District Council"
MINUTES = f"""{COUNCIL}
*Minutes of a meeting of the Cabinet held at the Town Hall, Wenbury on Tuesday 1 July 2031 at 7.00 pm*"""
NOTICE = f"{COUNCIL}\n# Cabinet\nDate: Tuesday 1 July 2031\nTime: 7.00 pm\nVenue: Town Hall, Wenbury"
PRESENT = "*Present:* Councillors Lorne (Chair), Quill and Tarn"
NO_APOLOGIES = "# 1. Apologies\nThere were none."
FEES = "# 2. Fees\nRESOLVED that the fees be approved."
BUSINESS = f"# 1. Minutes\nRESOLVED that the minutes be signed.\n{FEES}"
AGENDA = "# Agenda\n*1. Apologies*\n*2. Minutes*\n*3. Annual Review*"


class Paper(NamedTuple):
    """A list and the text around it, with a paragraph on each line. `read` must get `facts` from the parsed pack."""

    before: str
    printed: str
    after: str
    facts: object
    read: Callable


class Names:
    """Lists of different people in one style."""

    def __init__(self, draw):
        self.draw = draw
        form = draw.choice(["{0} {1}", "{1}", "{0[0]} {1}", "{0[0]}. {1}"])
        self.unused = [form.format(*name.split()) for name in draw.sample(PEOPLE, len(PEOPLE))]
        self.each, self.all = draw.choice([("", "Councillors "), ("", "Cllrs "), ("Cllr ", ""), ("Councillor ", "")])
        self.notes, self.separators = draw.choice(NOTES), draw.choice(SEPARATORS)
        self.after_label = draw.choice(" \n")

    def take(self, fewest=3, most=7):
        return [self.unused.pop() for _ in range(self.draw.randint(fewest, most))]

    def joined(self, entries, between=", ", last=" and "):
        entries = [self.each + entry for entry in entries]
        return f"{self.all}{between.join(entries[:-1])}{last}{entries[-1]}"

    def listed(self, labels, names, roles=()):
        entries = [name + self.draw.choice(self.notes) + dict(roles).get(name, "") for name in names]
        return f"*{self.draw.choice(labels)}*{self.after_label}{self.joined(entries, *self.separators)}"

    def with_chairs(self, labels, others):
        """A list that may have a chair and a vice-chair anywhere in it, and the role of each name."""
        names = self.take()
        chairs = self.draw.sample(names, self.draw.randint(0, 2))
        printed = self.listed(labels, names, dict(zip(chairs, self.draw.choice(CHAIRS), strict=False)))
        return printed, dict.fromkeys(names, others) | dict(zip(chairs, ["chair", "vice_chair"], strict=False))


def membership(draw):
    style = Names(draw)
    printed, roles = style.with_chairs(["Membership:", "Members:", "To:"], "member")
    if draw.choice([True, False]):
        reserves = style.take(2, 4)
        printed += "\n" + style.listed(["Substitutes:", "Substitute Members:", "Reserves:"], reserves)
        roles |= dict.fromkeys(reserves, "substitute")

    def read(pack):
        return [(one.person.name, one.role) for one in pack.membership]

    return Paper(NOTICE, printed, AGENDA, list(roles.items()), read)


def attendance(draw):
    printed, roles = Names(draw).with_chairs(["Present:", "Members present:", "PRESENT:-"], None)

    def read(pack):
        return [(one.person.name, one.role) for one in _attending(pack, "present")]

    return Paper(MINUTES, printed, BUSINESS, list(roles.items()), read)


def apologies(draw):
    style = Names(draw)
    present, away = style.take(), style.take(2, 4)
    sentence = draw.choice(["Apologies for absence were received from {}.", "{} sent their apologies.", "{}."])
    printed, after = draw.choice([
        (style.listed(["Apologies:", "Apologies for absence:", "APOLOGIES"], away), BUSINESS),
        ("# 1. Apologies for Absence\n" + sentence.format(style.joined(away)), FEES),
    ])  # fmt: skip

    def read(pack):
        return [[one.person.name for one in _attending(pack, status)] for status in ("present", "apologies")]

    return Paper(MINUTES, f"{style.listed(['Present:'], present)}\n{printed}", after, [present, away], read)


def substitutes(draw):
    style = Names(draw)
    away, *present = style.take(4)
    substitute = draw.choice(present)
    note = draw.choice([" (substitute for {})", " (substituting for {})", " (in place of {})", " (for {})"])
    sentence = draw.choice(["{0} substituted for {1}.", "{0} attended in place of {1}.", "{1} was substituted by {0}."])
    sentence = sentence.format(f"Councillor {substitute}", f"Councillor {away}")
    printed, after = draw.choice([
        (style.listed(["Present:"], present, {substitute: note.format(f"Councillor {away}")}), BUSINESS),
        (f"{style.listed(['Present:'], present)}\n# 1. Apologies and Substitutes\n{sentence}", FEES),
    ])  # fmt: skip

    def read(pack):
        return [(one.person.name, getattr(one.substituting_for, "name", None)) for one in _attending(pack, "present")]

    return Paper(MINUTES, printed, after, [(name, away if name == substitute else None) for name in present], read)


def votes(draw):
    style = Names(draw)
    ayes, noes = style.take(4), style.take(2, 3)
    before = f"""{MINUTES}\n*Present:* Councillors Ida Lorne (Chair), {", ".join(PEOPLE)}\n{NO_APOLOGIES}\n# 2. Fees
Councillor {ayes[0]} moved, and Councillor {ayes[1]} seconded, that the fees be approved. A recorded vote was taken."""
    printed = f"{style.listed(['For:', 'For the motion:', 'In favour:'], ayes)}\n{style.listed(['Against:'], noes)}"

    def read(pack):
        taken = [one.vote for item in _items(pack) for one in item.motions if one.vote]
        return [[person.name for person in side.people] for vote in taken for side in (vote.ayes, vote.noes)]

    return Paper(before, printed, "The motion was carried.", [ayes, noes], read)


def resolutions(draw):
    things, printed = _clauses(draw, [
        ("RESOLVED:", "That Cabinet {verb}s {thing}"), ("RESOLVED", "That {thing} be {done}"),
        ("Resolved –", "To {verb} {thing}"), ("RESOLVED that:", "{thing} be {done}"),
        ("The Cabinet resolved to:", "{Verb} {thing}"), ("Decision", "Cabinet {done} {thing}"),
        ("The Cabinet:", "{done} {thing}"), ("It was agreed that:-", "{thing} be {done}"),
    ])  # fmt: skip
    before = f"{MINUTES}\n{PRESENT}\n{NO_APOLOGIES}\n# 2. Annual Review\nThe last review was five years old."

    def read(pack):
        return [[(_things([one]), _things(one.clauses)) for one in item.resolutions] for item in _items(pack)]

    after = "# 3. Questions\nThere had been none for five years."
    return Paper(before, printed, after, [[], [(things, things)], []], read)


def recommendations(draw):
    things, printed = _clauses(draw, [
        ("", "That Cabinet {verb}s {thing}"), ("", "That Members {verb} {thing}"), ("", "That {thing} be {done}"),
        ("", "To {verb} {thing}"), ("", "Members are asked to {verb} {thing}"),
        ("Cabinet is asked to:", "{Verb} {thing}"), ("That the Committee:", "{verb}s {thing}"),
        ("It is recommended that:", "{thing} be {done}"), ("It is recommended that:", "Cabinet {verb}s {thing}"),
    ])  # fmt: skip
    before = """*Report to:* Cabinet\n*Date:* 1 July 2031\n*Subject:* Annual Review\n*Report of:* Director of Place
# 1. Purpose\nTo seek a decision.\n# 2. Recommendations"""

    def read(pack):
        return _things(one for report in pack.reports for one in report.recommendations)

    return Paper(before, printed, "# 3. Background\nThe last review is five years old.", things, read)


def agenda(draw):
    case = draw.choice([str, str.upper])
    titles = [case(title) for title in ["Apologies for Absence", *draw.sample(TITLES, draw.randint(3, 6))]]
    heading = draw.choice(["*%s {1}*", "%s {1}"]) % draw.choice(["{0}.", "{0}", "Item {0}", "{0})"])
    heading += draw.choice(["", " (Pages {2} - {3})"])
    heading += draw.choice(["", "\nTo consider the attached report.", "\nReport of the Director of Place"])
    printed = "\n".join(heading.format(n, title, 4 * n - 3, 4 * n) for n, title in enumerate(titles, 1))

    def read(pack):
        return [one.title.lower() + " [exempt]" * one.exempt for one in pack.agenda]

    return Paper(f"{NOTICE}\n# Agenda", printed, "", [title.lower() for title in titles], read)


def _clauses(draw, styles):
    """The things decided, and their list in one of the styles, which are a lead-in and the form of a clause."""
    lead_in, form = draw.choice(styles)
    things = draw.sample(THINGS, draw.randint(2, 4))
    middle, *last_two = draw.choice(CLAUSE_ENDS)
    ends = [middle] * (len(things) - 2) + last_two
    lines = [lead_in]
    for label, thing, end in zip(draw.choice(LABELS).split(), things, ends, strict=False):
        verb = draw.choice(VERBS)
        text = form.format(verb=verb, Verb=verb.title(), done=verb.removesuffix("e") + "ed", thing=thing)
        lines.append(f"{label} {text}{end}")
    return things, "\n".join(lines).strip()


def _things(records):
    """The things that records name. "five years" is only in the text around a list, which they must leave out."""
    return re.findall("|".join([*THINGS, "five years"]), " ".join(one.text for one in records))


def _items(pack):
    return [item for minutes in pack.minutes for item in minutes.items]


def _attending(pack, status):
    return [one for minutes in pack.minutes for one in minutes.attendance if one.status == status]
