"""The invented papers of a meeting that has not happened yet."""

COUNCIL = "Elmbury Borough Council"
AGENDA = f"""# {COUNCIL}

# Cabinet

Tuesday 11 March 2031 at 7.00 pm

Town Hall

## Agenda

1. Apologies for Absence

2. Harbour Pier Repairs (Pages 1 - 6)

3. Quarterly Performance Report (Pages 7 - 10)

4. Allotment Rents (Pages 11 - 12)

5. Date of Next Meeting
"""


def report(title, asks, *, key="No", wards="All", more=""):
    return (
        f"# {title}\n\nReport to: Cabinet\n\nDate: 11 March 2031\n\nReport of: Director of Place\n\n"
        f"Key Decision: {key}\n\nWards affected: {wards}\n\n## Recommendations\n\nCabinet is asked to {asks}.\n\n"
        f"## Background\n\nIn 1998 the kiosk was sold for £9,150.\n\n{more}\n"
    )


PAPERS = {
    "Agenda.md": AGENDA,
    "Harbour Pier Repairs.md": report(
        "Harbour Pier Repairs", "approve the new decking", key="Yes", wards="Quayside",
        more="## Financial Implications\n\nThere is a reserve. The works will cost £275,000. Fees are £4,000.",
    ),
    "Appendix 1 - Schedule of Works.md": (
        "# Appendix 1 - Schedule of Works\n\nReport of: Head of Assets\n\nSubject: Harbour Pier Repairs\n\n"
        "## 1. Introduction\n\n1.1 The work has two stages.\n\n## 2. Stages\n\n2.1 The pier is fenced.\n\n"
        "| Stage | Weeks |\n|---|---|\n| Fencing | 1 |\n| Decking | 9 |\n"
    ),
    "Quarterly Performance Report.md": report(
        "Quarterly Performance Report", "note the results",
        more="## Indicators\n\n| Ref | Indicator | Target | Actual | Previous RAG | Current RAG |\n"
        "|---|---|---|---|---|---|\n| P1 | Appeals won | 80% | 76% | Green | Amber |\n"
        "| P2 | Bins emptied | 95% | 71% | Amber | Red |\n| P3 | Library visits | 90% | 93% | Green | Green |",
    ),
    "Ferry Slipway Lease.md": report("Ferry Slipway Lease", "renew the lease"),
}  # fmt: skip

BRIEFING = """\
1  Apologies for Absence
2  Harbour Pier Repairs · pp. 1-6
   Key decision · Wards: Quayside
   [Recommendation to Cabinet · line 15] Cabinet is asked to approve the new decking.
   [Financial Implications · line 21] The works will cost £275,000.
   Read: Harbour Pier Repairs.md, line 1
   1 other paper
3  Quarterly Performance Report · pp. 7-10
   [Recommendation to Cabinet · line 15] Cabinet is asked to note the results.
   No financial implications were read.
   1 red of 3 rated rows · 1 fell from green to amber
   In Quarterly Performance Report.md:
   red    line 26  Bins emptied · 71%, target 95% · was amber
   amber  line 25  Appeals won · 76%, target 80% · was green
   Read: Quarterly Performance Report.md, line 1
4  Allotment Rents · pp. 11-12
   The agenda gives this item pages, but no paper was matched to it.
5  Date of Next Meeting"""


def minutes(date, decision):
    return (
        f"# {COUNCIL}\n\n# Cabinet\n\nMinutes of the meeting held on {date}\n\nPresent: Councillors Ash and Elm\n\n"
        f"## 31. Harbour Pier Repairs\n\nRESOLVED: That {decision}.\n\n"
        "## 32. Street Lamps\n\nRESOLVED: That the lamps be dimmed.\n"
    )


def write(folder):
    for name, text in PAPERS.items():
        (folder / name).write_text(text, "utf-8")
    return [folder / name for name in PAPERS]
