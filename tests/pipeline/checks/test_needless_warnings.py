"""A warning needs printed text that was probably lost. Each case is beside a similar one that must still warn."""

import pytest

import agendaparse
from agendaparse.models import Minutes, Person, Recommendation, Report, Section, SectionBlock, Table
from agendaparse.pipeline.checks.completeness.attendance import check_attendees
from agendaparse.pipeline.checks.completeness.decisions import check_decisions
from agendaparse.pipeline.checks.completeness.minutes import check_minutes_outline
from agendaparse.pipeline.checks.completeness.motions import check_motions
from agendaparse.pipeline.checks.completeness.reports import check_report
from agendaparse.pipeline.checks.completeness.values import check_bodies, check_names
from agendaparse.pipeline.checks.minutes import check_minutes


def warnings(diagnostics):
    return [one.message for one in diagnostics if one.severity != "info"]


def paragraphs(*lines):
    return [SectionBlock(kind="paragraph", text=line) for line in lines]


def report_warnings(*lines):
    return warnings(check_report(Report(title="Street Trees", agenda_item="4"), paragraphs(*lines)))


@pytest.mark.parametrize(
    ("lost", "harmless"),
    [
        ("Date of meeting: 4 June 2031", "The storm of 4 June 2031 felled many of the limes."),
        ("Parks Committee", "The committee has asked for a survey."),
        ("Report author: Ida Voss", "Report author: Head of Democratic Services"),
        ("ida.voss@alderwick.gov.uk", "democratic.services@alderwick.gov.uk"),
        ("Key decision: No", "Key decision: N/A"),
        ("This is not a key decision", "Key decision: Yes/No"),
        ("Key decision or update: Key decision", "Key decision or update: Key decision / Update"),
        ("That the Committee notes:", "That the Committee met twice shows its concern."),
    ],
)
def test_a_missing_field_of_a_report_quotes_the_line_that_prints_it(lost, harmless):
    (message,) = report_warnings(lost)
    assert lost in message
    assert report_warnings(harmless) == []


def test_a_value_may_be_a_few_lines_below_its_label():
    assert len(report_warnings("Edition Key decision?", "Second", "Yes")) == 1


@pytest.mark.parametrize(("line", "count"), [("Paper No. 31-204", 0), ("CAB/31/12", 0), ("Programme 2031/32", 1)])
def test_a_title_does_not_continue_with_the_number_of_its_paper(line, count):
    assert len(report_warnings("Street Trees", line)) == count


def test_a_title_that_a_form_repeats_does_not_continue_with_the_next_field():
    assert report_warnings("Street Trees", "Name of policy:", "Street Trees", "Other Activities") == []


@pytest.mark.parametrize(
    ("title", "lines"),
    [(None, ["Oaks 40"]), ("Soil Survey", ["Issued 18/06/2030"]), ("Soil Survey", ["Soil Survey", "Mill Fields"])],
)
def test_only_a_paper_for_a_meeting_needs_a_title_block(title, lines):
    assert warnings(check_report(Report(title=title), paragraphs(*lines))) == []
    assert len(warnings(check_report(Report(title=title), paragraphs(*lines, "wards affected: all")))) == 1


def test_a_paper_with_recommendations_needs_a_title():
    report = Report.model_validate({"recommendations": [{"text": "That the oaks be felled."}]})
    assert len(warnings(check_report(report, ()))) == 1


@pytest.mark.parametrize(("rows", "count"), [(12, 0), (2, 1)])
def test_a_row_of_a_long_list_names_no_committee(rows, count):
    table = Table(columns=("No.", "Asset", "Place", "Year"), rows=(("1", "Notice Board", "Mill Lane", "2030"),) * rows)
    assert len(warnings(check_report(Report(title="Assets"), [SectionBlock(kind="table", table=table)]))) == count


@pytest.mark.parametrize(
    ("title", "committee", "count"),
    [
        ("Harbour Board", "Cabinet", 0),
        ("Harbour Board", "Harbour and Ferry Board", 1),
        ("Harbour Board", None, 1),
        ("Alderwick District Council", "Cabinet", 1),
    ],
)
def test_a_committees_report_to_another_may_have_its_name_as_title(title, committee, count):
    assert len(warnings(check_report(Report(title=title, committee=committee), ()))) == count


def test_a_wrong_committee_gets_one_warning():
    assert len(warnings(check_bodies("Held at the Hall", None, ()))) == 1


@pytest.mark.parametrize(("fragments", "count"), [(2, 0), (6, 1)])
def test_a_few_initials_are_no_prefix_of_the_minute_numbers(fragments, count):
    items = [{"number": str(number), "title": "Pier", "paragraphs": [{"text": "Noted."}]} for number in range(6)]
    minutes = Minutes.model_validate({"date": "2031-06-04", "committee": "Parks Committee", "items": items})
    assert len(warnings(check_minutes_outline(minutes, paragraphs(*["AB/"] * fragments)))) == count


@pytest.mark.parametrize(("below", "count"), [([], 0), (["met from reserves."], 1)])
def test_a_decision_may_end_with_a_verb_if_nothing_follows(below, count):
    text = "That the Clerk ask what the cost would be"
    item = {"resolutions": [{"text": text}], "paragraphs": [{"text": line} for line in (text, *below)]}
    assert len(warnings(check_decisions(Minutes.model_validate({"items": [item]}), ()))) == count


@pytest.mark.parametrize(
    ("title", "text", "count"),
    [
        ("Village green", "New bench now approved.", 1),
        ("Councillors' updates", "New bypass now approved.", 0),
        ("Correspondence", "County Adopted Transport Plan.", 0),
        ("Items to note", "New bypass now approved.", 0),
        ("Reports from outside bodies", "A new roof for the hall was agreed.", 0),
        ("Correspondence", "It was agreed to send a card.", 1),
        ("Correspondence", "Members agreed to send a card.", 1),
        ("Correspondence", "After a discussion is was resolved to send a card.", 1),
    ],
)
def test_news_of_a_decision_is_no_lost_decision(title, text, count):
    assert len(decision_warnings({"title": title, "paragraphs": [{"text": text}]})) == count


@pytest.mark.parametrize(
    ("text", "outcome", "count"),
    [
        ("As nobody else stood it was unanimously agreed", "carried", 0),
        ("As nobody else stood it was unanimously agreed", None, 1),
        ("It was agreed to buy a new chain of office.", "carried", 1),
    ],
)
def test_bare_assent_is_the_outcome_of_a_motion(text, outcome, count):
    item = {"paragraphs": [{"text": text}], "motions": [{"text": "That Ann Ash be elected", "outcome": outcome}]}
    assert len(decision_warnings(item)) == count


@pytest.mark.parametrize(
    ("line", "lacking"),
    [
        ("Minutes of the Parks Committee", ["members present"]),
        ("Extract from the minutes of the Parks Committee", []),
        ("Extract. Urgent business at the discretion of the Chair", []),
        ("Extract. Ann Ash in the Chair", ["chair"]),
        ("Extract. In the absence of the Chair, Ann Ash led", ["chair"]),
        ("Minutes of the Gravel Extraction Panel", ["members present"]),
    ],
)
def test_attendance_is_expected_only_where_it_is_printed(line, lacking):
    minutes = Minutes.model_validate({"items": [{"title": "Pier"}], "where": [{"page": 1}]})
    found = warnings(check_attendees(minutes, paragraphs(line, "Pier")))
    assert [message.partition(": ")[2].partition(".")[0] for message in found] == lacking


@pytest.mark.parametrize(
    ("titles", "flagged"),
    [
        (("Green Spaces", "Amber Valley Link"), False),
        (("Pier", "Quay\n\nSlip - Green\n\nMast - Amber\n\nBuoy - Green"), True),
    ],
)
def test_colours_in_names_and_titles_are_no_lost_statuses(titles, flagged):
    text = f"""Alderwick District Council
Parks Committee
4 June 2031 at 7.00 pm

Membership:
Chairman, Cllr. Green; Vice-Chairman, Cllr. Elm
Cllrs. Ash, Amber Oak, Fir and Yew

Agenda
1. Minutes
2. {titles[0]}
3. {titles[1]}
"""
    assert ("table-unclaimed" in agendaparse.parse_text(text).quality.reasons) == flagged


@pytest.mark.parametrize(
    ("notice", "flagged"),
    [("This meeting has been cancelled.", False), ("No documents are available for this meeting.", False), ("", True)],
)
def test_a_cancelled_meeting_needs_no_items(notice, flagged):
    text = f"""# Alderwick District Council
## Parks Committee

{notice}

You are summoned to a meeting on Wednesday 4 June 2031 at 7.00 pm in the Town Hall.
"""
    assert ("field-missing" in agendaparse.parse(text.encode(), form="markdown").quality.reasons) == flagged


@pytest.mark.parametrize(("start", "count"), [("Play area: the", 1), ("The", 0)])
def test_a_long_minute_is_a_warning_if_lines_in_it_may_be_headings(start, count):
    paragraphs = [{"text": f"{start} swing by the pond was mended again last week."}] * 40
    items = [{"title": "Reports", "paragraphs": paragraphs}]
    minutes = Minutes.model_validate({"date": "2031-06-04", "committee": "Parks and Leisure", "items": items})
    assert len(warnings(check_minutes_outline(minutes, ()))) == count


ASH, ELM = {"name": "Ash"}, {"name": "Elm"}
VOTERS = [ASH, ELM, {"name": "Oak"}]


def motion_warnings(*items):
    attendance = [{"person": one, "status": "present"} for one in (*VOTERS, {"name": "Yew"})]
    return warnings(check_motions(Minutes.model_validate({"attendance": attendance, "items": items}), ()))


@pytest.mark.parametrize(
    ("lost", "harmless", "motion"),
    [
        ("Pier let: Ash (motion), Elm (second)", "The pier came second.", {}),
        ("Proposed by Ash, seconded by Elm.", "It was proposed, and seconded by Elm.", {"seconder": ELM}),
        ("Seconded by Cllr. Elm.", "Seconded by Cllr .....", {}),
        ("Five were in favour.", "Of the letters, five were in favour of a pier.", {}),
        ("For: Ash, Elm, Oak, Yew.", "For: Ash, Elm, Oak. In the Chair: Yew.", {"vote": {"ayes": {"people": VOTERS}}}),
    ],
)
def test_a_lost_part_of_a_motion(lost, harmless, motion):
    found = [motion_warnings({"paragraphs": [{"text": text}], "motions": [motion]}) for text in (lost, harmless)]
    assert list(map(len, found)) == [1, 0]


@pytest.mark.parametrize(("outcome", "count"), [(None, 1), ("carried", 0)])
def test_a_vote_that_a_heading_separates_from_its_motion(outcome, count):
    moved = {"motions": [{"proposer": ASH, "seconder": ELM, "outcome": outcome}]}
    assert len(motion_warnings(moved, {"motions": [{"vote": {"ayes": {"count": 3}}}]})) == count


@pytest.mark.parametrize(("title", "name"), [("Pier", "“Pier”"), (None, "a minute without a title")])
def test_a_separated_vote_is_named_by_its_minute(title, name):
    moved = {"motions": [{"proposer": ASH, "seconder": ELM}]}
    voted = {"title": title, "motions": [{"vote": {"ayes": {"count": 3}}}]}
    (warning,) = check_motions(Minutes.model_validate({"items": [moved, voted]}), ())
    assert warning.message.startswith(f"The vote under {name} may")


@pytest.mark.parametrize(("resolutions", "count"), [([], 1), ([{"text": "That the pier be let."}], 0)])
def test_a_resolution_accounts_for_its_outcome(resolutions, count):
    minutes = Minutes.model_validate({"items": [{"resolutions": resolutions}] * 3})
    assert len(warnings(check_motions(minutes, [SectionBlock(kind="paragraph", text="Carried")] * 3))) == count


def decision_warnings(*items, blocks=()):
    return warnings(check_decisions(Minutes.model_validate({"items": items}), blocks))


@pytest.mark.parametrize(
    ("lost", "harmless"),
    [
        ("That no interest be charged on the loan.", "That it be recorded that no interests were declared."),
        ("That issues of the newsletter be printed.", "That concludes the evening."),
        ("Cllr Elm, having declared an interest, left.", "Cllr Ash, having declared an interest, left."),
        ("Cllr Ash declared an interest in the pier.", "Cllr Ash having earlier declared an interest left."),
    ],
)
def test_wording_that_needs_no_record(lost, harmless):
    declared = {"declarations": [{"person": ASH, "text": "Cllr Ash declared an interest."}]}
    found = [decision_warnings(declared, {"paragraphs": [{"text": text}]}) for text in (lost, harmless)]
    assert list(map(len, found)) == [1, 0]


@pytest.mark.parametrize(("title", "count"), [("Quotations", 1), ("Apologies", 0)])
def test_accepting_apologies_is_no_lost_decision(title, count):
    assert len(decision_warnings({"title": title, "paragraphs": [{"text": "They were accepted."}]})) == count


@pytest.mark.parametrize(
    ("overrun", "whole"),
    [
        ("To sell. 12 NEW PIER LAMPS", "12 NEW PIER LAMPS APPROVED"),
        ("To sell. RESOLVED to buy.", "To sell, AND THAT IT BE RESOLVED to buy."),
        ("1. To sell. 2. These fees apply: hire, £5.", "That 1. These fees apply: hire, £5."),
    ],
)
def test_a_resolution_does_not_run_on_into_its_own_words(overrun, whole):
    blocks = [SectionBlock(kind="heading", text="These fees apply:")]
    found = [decision_warnings({"resolutions": [{"text": text}]}, blocks=blocks) for text in (overrun, whole)]
    assert list(map(len, found)) == [1, 0]


@pytest.mark.parametrize(("position", "count"), [(0, 0), (1, 1)])
def test_the_chair_in_a_letterhead_need_not_preside(position, count):
    lines = ["Minutes of 4 June 2031", "Present: Ash, Elm, Oak", "Pier"]
    lines.insert(position, "Chair: Ann Ash")
    attendance = [{"person": one, "status": "present"} for one in VOTERS]
    minutes = Minutes.model_validate({"attendance": attendance, "items": [{"title": "Pier"}]})
    assert len(warnings(check_attendees(minutes, [SectionBlock(kind="paragraph", text=one) for one in lines]))) == count


@pytest.mark.parametrize(("name", "count"), [("OPEN FORUM", 1), ("MRS J YEW", 0)])
def test_a_name_in_capitals_with_an_honorific_is_no_heading(name, count):
    assert len(warnings(check_names(Person(name=one) for one in (name, "Ash", "Elm", "Oak")))) == count


@pytest.mark.parametrize(("listed", "count"), [(2, 0), (1, 1)])
def test_an_appendix_may_be_ticked_off(listed, count):
    names = ("Appendix A – Survey of the limes and planes along the river bank", "Appendix B – Map")
    blocks = [SectionBlock(kind="paragraph", text=f"{name} YES") for name in names]
    assert len(warnings(check_report(Report(title="Street Trees", appendices=names[:listed]), blocks))) == count


@pytest.mark.parametrize(("cells", "count"), [(1, 1), (8, 0)])
def test_a_wide_table_is_no_title_block(cells, count):
    assert len(report_warnings("Parks Committee" + "\tCost" * cells)) == count


def test_a_meeting_page_with_minutes_lacks_no_paper():
    rows = "".join(
        f'<tr><td class="mgItemNumberCell"><p class="mgAiTitleTxt">{n}.</p></td><td><p class="mgAiTitleTxt">{title}</p>'
        '<div class="mgWordPara"><p>To consider the attached report.</p></div><p class="mgSubItemTitleTxt">Minutes:</p>'
        '<div class="mgWordPara"><p>RESOLVED: that it be adopted.</p></div></td></tr>'
        for n, title in enumerate(["Street Trees", "Moorings"], 1)
    )
    heading = '<h2 class="mgSubTitleTxt">Cabinet - Wednesday, 4th June, 2031 7.00 pm</h2>'
    html = f'<html><body>{heading}<table class="mgItemTable" id="mgItemTable">{rows}</table></body></html>'
    pack = agendaparse.parse(html.encode())
    assert (len(pack.agenda), len(pack.minutes)) == (2, 1)
    assert "paper-missing" not in pack.quality.reasons


@pytest.mark.parametrize(
    ("line", "is_reported"),
    [
        ("Papers issued to members: Harbour Dredging Rota, two quotes for the gate.", False),
        ("The Clerk said that Councillor Di Yew would miss the summer meetings.", False),
        ("The Clerk sat beside Councillor Di Yew, who had the keys.", True),
    ],
)
def test_words_below_the_attendance_that_name_no_attendee(line, is_reported):
    pack = agendaparse.parse_text(
        "Minutes of the Parks Committee held on 3 March 2031\n\nPresent: Cllrs Ann Ash (Chair), Bo Elm and Cy Oak\n\n"
        f"{line}\n\n1. Pier\n\nResolved: That the pier be let.\n\n2. Park\n\nResolved: That the park be mown.\n"
    )
    assert ("attendance-unaccounted" in pack.quality.reasons) == is_reported


def test_one_vote_may_be_counted_and_another_named():
    pack = agendaparse.parse_text(
        "Minutes of the Pier Committee held on 4 June 2031\n\nPresent: Cllrs Ash, Elm, Oak and Fir\n\n"
        "1. Apologies\n\nNone.\n\n2. Fees\n\n"
        "Cllr Ash proposed that fees rise, seconded by Cllr Elm. The motion was carried by 3 votes to 1.\n\n"
        "Cllr Elm proposed that the pier be let, seconded by Cllr Ash.\n\n"
        "For: Cllrs Ash, Elm and Oak\nAgainst: Cllr Fir\n\nThe motion was carried.\n"
    )
    assert [motion.vote.ayes.count for motion in pack.minutes[0].items[1].motions] == [3, None]
    assert "vote-unclaimed" not in pack.quality.reasons


def test_a_committee_may_be_named_by_its_work():
    pack = agendaparse.parse_text(
        "Ambry District Council\n\nPlanning\n\n4 June 2031\n\nAgenda\n\n1. Apologies\n2. Minutes\n"
    )
    assert pack.meeting.committee == "Planning"
    assert "value-implausible" not in pack.quality.reasons


def messages(code, text="None.", opening="", last="3. DUES\nNone."):
    """The severity and message of each diagnostic with a code, in minutes whose second item has some text."""
    title = "Aslow Parish Council\nMinutes of the meeting held on 7 May 2030\nPresent: Cllrs Ash (Chair), Elm and Oak"
    paper = f"{title}\n{opening}\n1. APOLOGIES\nNone.\n2. FINANCE\n{text}\n{last}"
    pack = agendaparse.parse_text(paper.replace("\n", "\n\n"))
    return [(found.severity, found.message) for found in pack.diagnostics if found.code == code]


@pytest.mark.parametrize(
    ("sentence", "count"),
    [
        ("The Lido Friends are still £3,200 short of their target.", 0),
        ("A new roof would cost about £9,000, which is too much.", 0),
        ("The damage to the pier was put at £5,000 by the surveyor.", 0),
        ("The premium has fallen by nearly £400 since the move.", 0),
        ("The Clerk had bought a padlock for £12 on Monday.", 1),
        ("Cllr Elm will be reimbursed £30 for the plants.", 1),
        ("The hire of the hall was £40.", 1),
        ("There was also £25 for the wreath.", 1),
        ("The audit fee is £200.", 1),
        ("£50 was withdrawn for petty cash.", 1),
        ("£100 will go to the lifeboat appeal.", 1),
        ("The Clerk has bought plants worth £30.", 1),
        ("The fallen tree was cleared for £85.", 1),
        ("The water rate is now £18.50.", 1),
        ("The Scouts would like £50 towards a tent. This was agreed.", 1),
        ("There is also £18.50 for the stamps.", 1),
        ("The Scouts have asked for £50 towards a tent. This was agreed.", 1),
    ],
)
def test_a_remark_on_money_is_no_missed_payment(sentence, count):
    listed = "The following payments were approved:\nQuay Stores £60.00\nAsh Fencing £840.00"
    assert len(messages("payments-unclaimed", f"{listed}\n{sentence}")) == count


@pytest.mark.parametrize(
    ("decision", "below", "next_title", "count"),
    [
        ("to paint the shed;", [], "Dues", 0),
        ("to paint the shed ;", ["Cllr Elm gave an example."], "Dues", 0),
        ("to paint the shed,", ["The gate is rusty too."], "Dues", 0),
        ("to paint the shed;", ["That the gate is oiled."], "Dues", 1),
        ("to paint the shed,", ["which is rusty."], "Dues", 1),
        ("to buy for the shed;", ["Paint"], "Dues", 1),
        ("to paint the shed;", [], "That the gate be oiled", 1),
        ("to paint the shed and;", [], "Dues", 1),
        ("to pay the following bills;", [], "Dues", 1),
        ("to appoint two wardens, namely;", [], "Dues", 1),
        ("to purchase;", [], "Dues", 1),
    ],
)
def test_a_semicolon_may_end_a_whole_decision(decision, below, next_title, count):
    texts = [{"text": text} for text in (f"RESOLVED {decision}", *below)]
    items = [{"title": "Shed", "paragraphs": texts, "resolutions": [{"text": decision}]}, {"title": next_title}]
    assert sum("cut short" in message for message in warnings(check_decisions(Minutes(items=items), []))) == count


def test_a_text_that_is_cut_short_is_quoted_by_its_end():
    text = "RESOLVED to paint the boat shed, the slipway, the railings of the pier and the door of the"
    assert "the door of the” appears to be cut short" in messages("value-implausible", text)[0][1]


@pytest.mark.parametrize(
    ("line", "count"),
    [
        ("In attendance: the clerk, Ms Eve Fir.", 0),
        ("In attendance: Eve Fir (EF) Clerk", 0),
        ("Also present was the clerk, Mrs Eve Fir, who took the notes.", 0),
        ("In attendance: the clerk, Ms Eve Fir, and 14 members of the public.", 1),
        ("In attendance: the clerk, Ms Eve Fir, and six members of the public.", 1),
        ("Apologies: Ann Yew, who has resigned from the council.", 1),
        ("Cllr Ash spoke warmly of a former colleague.", 1),
    ],
)
def test_a_line_whose_facts_were_extracted_is_not_unclaimed(line, count):
    assert len(messages("unclaimed-text", opening=line)) == count


@pytest.mark.parametrize(("place", "kind", "count"), [(4, "list_item", 0), (2, "list_item", 1), (4, "heading", 1)])
def test_a_skipped_number_may_be_in_a_list_under_another_item(place, kind, count):
    titles = {"1": "Apologies", "2": "Pier", "4": "Lido", "5": "Letters", "6": "Dues"}
    blocks = [SectionBlock(kind="heading", label=f"{number}.", text=title) for number, title in titles.items()]
    blocks.insert(place, SectionBlock(kind=kind, label="3.", text="Ferry timetable"))
    minutes = Minutes(items=[{"number": number, "title": title} for number, title in titles.items()])
    paper = Section(kind="minutes", first_page=1, last_page=1, blocks=blocks)
    assert len(warnings(check_minutes([minutes], [paper]))) == count


def test_a_missing_outcome_names_its_application():
    applications = [{"reference": "30/0001/FUL", "outcome": "refused"}, {"reference": "30/0002/FUL"}]
    item = {"title": "Plans", "applications": applications, "resolutions": [{"text": "that both be refused."}]}
    (message,) = warnings(check_decisions(Minutes(items=[item]), []))
    assert "the outcome of application 30/0002/FUL" in message


def test_a_missed_councillor_is_cited_by_their_line():
    line = SectionBlock(kind="paragraph", text="Councillor Ida Voss", where=[{"page": 2}])
    found = check_attendees(Minutes(items=[{"title": "Pier"}]), [line, *paragraphs("Pier")])
    assert [note.where for note in found if note.code == "attendance-unaccounted"] == [line.where]


def with_abstainers(line):
    """The warnings on a vote whose ayes are counted, and whose abstainers are only named."""
    side = agendaparse.VoteSide
    vote = agendaparse.Vote(ayes=side(count=9), abstentions=side(people=[agendaparse.Person(name="Elm")]))
    item = agendaparse.MinuteItem(paragraphs=[{"text": line}], motions=[{"outcome": "carried", "vote": vote}])
    return [found.code for found in check_motions(agendaparse.Minutes(items=[item]), ())]


@pytest.mark.parametrize(
    ("line", "is_reported"),
    [("Cllr Elm abstained. It takes effect on 1 May.", False), ("Abstained: Cllr Elm ..... 2", True)],
)
def test_abstainers_need_a_count_only_if_one_is_printed(line, is_reported):
    assert with_abstainers(line) == ["vote-unclaimed"] * is_reported


@pytest.mark.parametrize(
    ("between", "is_reported"), [("Members voted unanimously in favour.", False), ("The kiosk is for Ann.", True)]
)
def test_a_heading_over_a_vote_and_a_cue_is_no_second_decision(between, is_reported):
    paragraphs = [{"text": text} for text in ("Decision", between, "RESOLVED that the pier be let.")]
    item = agendaparse.MinuteItem(paragraphs=paragraphs, resolutions=[{"text": "that the pier be let."}])
    found = [one.code for one in check_decisions(agendaparse.Minutes(items=[item]), ())]
    assert found == ["decision-unclaimed"] * is_reported


@pytest.mark.parametrize(
    ("decision", "is_reported"), [("to part approve and part refuse it.", False), ("to approve it.", True)]
)
def test_a_split_decision_needs_no_outcome(decision, is_reported):
    item = agendaparse.MinuteItem(applications=[{"reference": "30/0412/FUL"}], resolutions=[{"text": decision}])
    found = [one.code for one in check_decisions(agendaparse.Minutes(items=[item]), ())]
    assert ("application-unclaimed" in found) == is_reported


@pytest.mark.parametrize("kind", ["special", "extraordinary", "annual"])
def test_the_kind_of_a_meeting_is_not_lost_text(kind):
    pack = agendaparse.parse_text(
        f"Ambry Town Council\nMinutes of the {kind} meeting held on 7 May 2030\n\nPresent: Cllrs Ash and Elm\n\n"
        "1. Apologies\n\nNone.\n\n2. Pier\n\nRESOLVED that the pier be let."
    )
    assert [note.code for note in pack.diagnostics if note.code == "unclaimed-text"] == []


def implausible(report, blocks=()):
    return [found for found in check_report(report, blocks) if found.code == "value-implausible"]


def test_a_clause_that_recommends_something_is_no_lead_in():
    text = "A. recommends to Council the adoption of: the harbour dues. B. notes the survey."
    assert not implausible(Report(title="Harbour Dues", recommendations=[Recommendation(text=text)]))


def test_a_recommendation_that_introduces_a_table_is_not_cut_short():
    text = "To set the dues as shown below:"
    report = Report(title="Harbour Dues", recommendations=[Recommendation(text=text)])
    table = SectionBlock(kind="table", table=Table(columns=("Boat", "Due"), rows=(("Yacht", "£9"),)))
    assert not implausible(report, [*paragraphs(text), table])
    assert implausible(report, [*paragraphs(text, "The dues are low."), table])


@pytest.mark.parametrize(("more", "count"), [("", 1), (" Council is asked to note: 2. the cost.", 0)])
def test_several_lead_ins_belong_in_the_text_of_a_recommendation(more, count):
    text = f"Council is asked to agree: 1. the dues.{more}"
    assert len(implausible(Report(title="Harbour Dues", recommendations=[Recommendation(text=text)]))) == count


@pytest.mark.parametrize(
    ("author", "is_labelled", "count"), [("Cabinet", True, 0), (None, True, 1), ("Cabinet", False, 1)]
)
def test_a_labelled_title_may_start_like_the_line_of_an_author(author, is_labelled, count):
    title = "Report of the Harbour Review"
    assert len(implausible(Report(title=title, author=author, header={"Title": title} if is_labelled else {}))) == count
