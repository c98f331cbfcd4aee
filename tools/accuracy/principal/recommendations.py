"""A report is right if the words and addressees of its recommendations are, and its key decision.

Labels may be returned or not, and any division into recommendations is accepted. Each block has a role:

    clause  must be returned, in order. `to` lists the accepted addressees; none is accepted too
    lead    must be returned, as a lead-in or in the text, and may be repeated
    may     a subheading, caption or note, which may be returned or left out
    table   must be in the recommendation or in `report.tables`
    out     must stay out
"""

import subprocess
from collections import Counter

from tools.accuracy.principal.report_forms import report_pdf
from tools.accuracy.principal.words import places, words


def render(case, form):
    pdf = report_pdf(case)
    if form == "pdf":
        return pdf
    return subprocess.run(["pdftotext", "-layout", "-", "-"], input=pdf, capture_output=True, check=True).stdout


def faults(case, pack):
    if not pack.reports:
        yield "no report"
        return
    result = _Result(pack.reports)
    checks = {"clause": result.clause, "lead": result.lead, "may": result.optional, "table": result.table}
    for block in case["blocks"]:
        if block["role"] != "out" and (fault := checks[block["role"]](block)):
            yield f"{fault}: {block['text']}"
    for text in case.get("extra_ok", ()):
        result.allow_everywhere(words(text))
    if extra := [word for at, word in enumerate(result.words) if at not in result.allowed]:
        yield f"extra: {' '.join(extra)}"
    if case["key_decision"] not in ("any", pack.reports[0].key_decision):
        yield "wrong key decision"


class _Result:
    """The returned words, which the blocks account for in order. The method for each role returns any fault."""

    def __init__(self, reports):
        self.words = []
        self.addressees = []  # of each word
        self.in_tables = Counter()
        for report in reports:
            for recommendation in report.recommendations:
                own = words(recommendation.lead_in) + words(recommendation.text)
                self.words += own
                self.addressees += [recommendation.to] * len(own)
            for table in report.tables:
                self.in_tables.update(words(table.model_dump_json(exclude={"where"})))
        self.allowed = set()
        self.at = 0

    def clause(self, block):
        found = places(words(block["text"]), self.words, self.at)
        if not found:
            return "missing"
        self._allow(found[0], block["label"])
        self.at = found[0].stop
        to = self.addressees[self.at - 1]
        return f"addressed to {to}" if to and not any(name.lower() in to.lower() for name in block["to"]) else None

    def lead(self, block):
        own = words(block["text"])
        if own[0] == "recommendation" and not places(own, self.words):
            own = own[1:]
        self.allow_everywhere(own, block["label"])
        return None if places(own, self.words) else "missing"

    def optional(self, block):
        self.allow_everywhere(words(block["text"]), block["label"])

    def table(self, block):
        left = Counter(words(block["text"]))
        while self.at < len(self.words) and left[self.words[self.at]]:
            left[self.words[self.at]] -= 1
            self.allowed.add(self.at)
            self.at += 1
        return "missing" if left - self.in_tables else None

    def allow_everywhere(self, own, label=""):
        for place in places(own, self.words):
            self._allow(place, label)
        if self.words[self.at : self.at + len(own)] == own:  # a caption, before its table
            self.at += len(own)

    def _allow(self, place, label):
        start = max(place.start - len(words(label)), 0)
        has_label = self.words[start : place.start] == words(label)
        self.allowed.update(range(start, place.stop) if has_label else place)
