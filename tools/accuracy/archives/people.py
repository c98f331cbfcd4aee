"""Attendance, against the printed lists and the surnames in the body's other papers."""

import re

from tools.accuracy.archives.items import NUMBER
from tools.accuracy.archives.text import letters, text_near, window, words

MIN_PAPERS = 3  # other papers that make a surname a regular
ABSENT = ("apologies", "absent")
MEMBER = ("present", "apologies")
LINE_START = r"(?i)^\W*(?:[A-Z]{0,3}\d[\d./]*\W+)?"
PRESENT = re.compile(
    LINE_START + r"(?:(?:those|committee|members|councillors|governors) )*"
    r"(?:present|attending|attendance|attendees|in attendance|sederunt)\b"
)
APOLOGIES = re.compile(LINE_START + r"(?:[a-z’']+,? (?:(?:and|&) )?){0,5}apologies\b")
APOLOGIES_END = re.compile(
    r"""(?<=[a-z)]{3})(?<!Cllr)(?<!llrs) \.\s+ (?!Apolog)(?=[A-Z])  # the end of a sentence
    | (?i:attend|\bpresent\b|\blate\b|arriv|chair[ ]was)             # or another subject""",
    re.X,
)
LABEL_CHARS = len("Apologies for absence.")
HEAD_COUNT = re.compile(r"(?i)\s*\d+ +(?:member|resident|parishioner)")
BUSINESS = re.compile(
    r"\b(?:welcomed?|opened|thanked|noted|reported|asked|advised|informed|explained|stated|said|agreed|proposed)\b"
    r"|(?i:minutes|declaration)"
)
TITLE = r"(?:Cllrs?|Councillors?|Mrs?|Miss|Ms|Dr)\b\.?"
RANK = r"(?:Flt|Wg|Sqn|Ldr|Sgt|Cd?r|Maj|Capt|Lt|Col|WO\d|Chief|Inspector|Rev|Prof)\b\.?"
TITLED_SURNAME = re.compile(
    rf"{TITLE}(?: {TITLE})? (?:[A-Z][a-z]+ (?=[A-Z][a-z.]))?(?:[A-Z]\b\.? ?)*([A-Z][A-Za-z’'-]+)"
)
NAME_CONTINUES = rf"(?: |\n\s*)(?!{TITLE}|Vice|Chair|Clerk|Member)[A-Z][’']?[A-Za-z]{{2}}"
LAST_NAME = re.compile(rf"(?<![\w’'-])[A-Z][A-Za-z’'-]+(?![\w’'-])(?!{NAME_CONTINUES})")
STRAY_WORDS = set(
    """absence absent agenda all also an and apologies apology are as assistant at attendance attended attending board
    borough by cc chair chairman chairperson chairing cllr cllrs clerk committee community convenor council councillor
    councillors county deputy district for from had has head in independent is item items left meeting member members
    minute minutes no none of officer on parish pc planning plus police present proposed public received rep report
    resident residents secretary seconded teacher that the there to together treasurer vice ward was were who
    with""".split()
)
CHAIR = re.compile(
    r"(?i)(?<!vice.)(?<!vice..)(?<!vice...)(?<!vice)(?<!deputy )"
    r"\b(?:chair(?:man|person|woman|ed|ing)?|conven[eo]r)\b(?! of )"
)
ELECTION = re.compile(r"(?i)(?:election|appointments?) (?:of|to) (?:the |a )?(?:chair|office)")


def list_text(lines, end_label=None):
    """The text from a list's label, in the first line, to the next item or the first business."""
    taken = lines[:1]
    for line in lines[1:]:
        is_first_paragraph = len(taken) == 1 and re.match(r"\s*\d+\.\d", line)
        is_item = NUMBER.match(line) and not HEAD_COUNT.match(line) and not is_first_paragraph
        if is_item or BUSINESS.search(line) or (end_label and end_label.match(line)):
            break
        taken.append(line)
    return "\n".join(taken)


def find_label(label, lines):
    return next((position for position, line in enumerate(lines) if label.match(line)), None)


def printed_lists(lines):
    """The printed list of those present, and the apologies. Both are looked for near the top."""
    present = ""
    start = find_label(PRESENT, lines[:70])
    if start is not None:
        present = re.split(r"(?i)\b(?:apolog|absent)", list_text(lines[start : start + 30], APOLOGIES))[0]
    start = find_label(APOLOGIES, lines[: (start or 0) + 45])
    if start is None:
        return present, ""
    absent = list_text(lines[start : start + 5])
    absent = absent[absent.lower().index("apologies") :]
    return present, absent[:LABEL_CHARS] + APOLOGIES_END.split(absent[LABEL_CHARS:])[0]


def surname(name):
    parts = words(re.sub(r"\(.*?\)", "", name).replace("-", ""))
    return parts[-1] if parts else ""


def is_name(name):
    """Whether it is one name: without stray words or punctuation, and without the start of a second name."""
    name = re.sub(rf"^(?:(?:{TITLE}|{RANK}) ?)+", "", name)
    without_initials = re.sub(r"\b[A-Z]{2}\b", "", name)
    if STRAY_WORDS.intersection(words(without_initials)) or re.search(r"[\d:;,&/()]", name):
        return False
    second_name = re.search(rf"[a-z]{{3}} (?:{TITLE}|[A-Z]\.? [A-Z][a-z]+ [A-Z])", name)
    return not second_name and len(re.findall(r"\b[A-Z][\w’'-]{2,}", name)) <= 3


def is_printed(person, text):
    """Whether a text has a person's surname, first name or initials ("AE", "AEl"), or mentions the chair."""
    parts = words(re.sub(TITLE, "", person.name)) or ["-"]
    first, last = parts[0], parts[-1]
    initials = rf"\b{first[0].upper()}[A-Za-z]{{0,2}}{last[0].upper()}[a-z]?\b"
    if re.search(initials, text) or re.search(r"(?i)\bthe chair", text):
        return True
    return last in words(text) or (len(first) > 2 and first in words(text))


def surnames_in(text):
    """The capitalised words that end a name, outside brackets."""
    found = LAST_NAME.findall(re.sub(r"\([^()]*\)", ",", text))
    return {surname(word) for word in found if not word.endswith(("'s", "’s"))}


def known_surnames(paper):
    """The surnames that a paper prints after a title or returns as a member's."""
    members = [entry.person.name for entry in paper.attendance if entry.status in MEMBER]
    surnames = {surname(name) for name in members + TITLED_SURNAME.findall(paper.flat)}
    return surnames - STRAY_WORDS - {"mr", "mrs", "miss", "ms", "dr"}


def excerpt(text, word, width=45):
    match = re.search(rf"(?i)\b{'.?'.join(word)}\b", text)
    return window(text, match.start() - width, match.end() + width) if match else text[: 2 * width]


def regulars_and_apologies(paper, present, absent, others):
    """Each regular who is printed as present, or in the apologies, is in `attendance` with such a status."""
    regulars = {name for name, papers in others.items() if papers >= MIN_PAPERS and len(name) > 2}
    returned_absent = {surname(entry.person.name) for entry in paper.attendance if entry.status in ABSENT}
    returned_present = {surname(entry.person.name) for entry in paper.attendance if entry.status not in ABSENT}
    if not any(entry.status in ("present", "virtual") for entry in paper.attendance):
        returned_present = set()  # the members were returned as visitors
    for name in sorted(regulars & surnames_in(present)):
        yield "regulars", name in returned_present, f"{name}: {excerpt(present, name)}"
    for name in sorted(regulars & (surnames_in(absent) - surnames_in(present))):
        yield "apologies", name in returned_absent, f"{name}: {excerpt(absent, name)}"


def runs_on(name, others):
    """Whether a name has a regular's surname in its middle and an unknown word at its end: "Ann Ash Finance"."""
    last = surname(name)
    middle = [word for word in words(re.sub(f"{TITLE}|-", "", name))[1:-1] if len(word) > 2]
    return not others[last] and any(others[word] >= MIN_PAPERS and not others[word + last] for word in middle)


def is_only_in_other_list(entry, paper, present, absent):
    last = surname(entry.person.name)
    own, other = (absent, present) if entry.status in ABSENT else (present, absent)
    if not own or last in letters(own) or last not in surnames_in(other):
        return False
    return len(paper.minutes) == 1 and sum(last in words(line) for line in paper.lines[:60]) == 1


def text_near_labels(lines):
    labels = [position for position, line in enumerate(lines) if PRESENT.match(line) or "apolog" in line.lower()]
    return "".join(line for position in labels for line in window(lines, position - 1, position + 12))


def names(paper, present, absent, others):
    """Each entry of `attendance` is one name, given once, in the right list, and printed or known from other papers."""
    in_lists = letters(present + text_near_labels(paper.lines))
    anywhere = letters(paper.flat)
    for minutes in paper.minutes:
        seen = set()
        for entry in minutes.attendance:
            name = entry.person.name
            last = surname(name)
            fault = None
            if not is_name(name) or runs_on(name, others):
                fault = "stray words"
            elif (name, entry.status) in seen:
                fault = "twice"
            elif is_only_in_other_list(entry, paper, present, absent):
                fault = "in the other list"
            elif not others[last] and last not in (in_lists if entry.status in MEMBER else anywhere):
                fault = "unknown"
            seen.add((name, entry.status))
            yield "names", not fault, f"{fault}: {entry.status} {name!r}: {excerpt(paper.flat, last)}"


def chair(paper, present):
    """A paper that lists or returns a chair has exactly one, or two after an election, printed beside the word."""
    attendance = paper.minutes[0].attendance if paper.minutes else []
    chairs = [entry.person for entry in attendance if entry.role == "chair" and entry.status not in ABSENT]
    listed = CHAIR.search(present)
    if listed or chairs:
        beside = text_near("(?i)chair|conven", paper.flat, width=60)
        most = 2 if ELECTION.search(paper.flat) else 1
        is_right = 1 <= len(chairs) <= most and all(is_printed(person, beside) for person in chairs)
        shown = excerpt(present, listed[0].lower()) if listed else present[:90]
        yield "chair", is_right, f"{[person.name for person in chairs]}: {shown}"
