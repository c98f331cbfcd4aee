"""The labels that introduce lists of attendees."""

import pytest

from agendaparse.grammar.attendance.labels import attendance_label, split_at_labels

LABELS = [
    ("Registered Speakers: Mr C Rainey", "parties", "Mr C Rainey"),
    ("Applicant:", "parties", ""),
    ("PRESENT: Mr N Ash", "present", "Mr N Ash"),
    ("Present:", "present", ""),
    ("Members Present:-", "present", ""),
    ("SEDERUNT", "present", ""),
    ("PRESENNOL: Y Cynghorwyr Onnen", "present", "Y Cynghorwyr Onnen"),
    ("Yn bresennol hefyd: Mair Onnen", "also_present", "Mair Onnen"),
    ("YMDDIHEURIADAU: Y Cynghorydd Onnen", "apologies", "Y Cynghorydd Onnen"),
    ("ALSO PRESENT: Tilda Ash", "also_present", "Tilda Ash"),
    ("IN ATTENDANCE: Mr J Ash (Clerk)", "attending", "Mr J Ash (Clerk)"),
    ("Officers present: Tilda Ash", "officer", "Tilda Ash"),
    ("Apologies: Cllr Ash", "apologies", "Cllr Ash"),
    ("Apologies for absence: Cllr Ash", "apologies", "Cllr Ash"),
    ("VIRTUAL ATTENDANCE: Mr K Ash", "virtual", "Mr K Ash"),
    ("Substitutes: Cllr Ash for Cllr Elm", "substitutes", "Cllr Ash for Cllr Elm"),
    ("Absent: Cllr Ash", "absent", "Cllr Ash"),
    ("Public Gallery: There were four", "public", "There were four"),
    ("Clerk: Mrs S Ash", "officer", "Mrs S Ash"),
    ("Councillors (In Person): J Ash", "present", "J Ash"),
    ("Also Present (Virtually):", "virtual", ""),
    ("Members of the Council present were: Cllr Ash", "present", "Cllr Ash"),
    ("There were present: Cllr Ash", "present", "Cllr Ash"),
    ("The following were also in attendance: Mrs Ash", "also_present", "Mrs Ash"),
    ("Invited guests: Mrs Ash", "also_present", "Mrs Ash"),
    ("Apologies and absences: Cllr Ash", "apologies", "Cllr Ash"),
    ("Minutes taken by: Mrs Ash", "officer", "Mrs Ash"),
    ("Those not present:", "absent", ""),
]


@pytest.mark.parametrize(("text", "kind", "names"), LABELS)
def test_attendance_labels(text, kind, names):
    found = attendance_label(text)
    assert found is not None
    assert (found[0], text[found[1] :].strip()) == (kind, names)


@pytest.mark.parametrize(
    "text",
    [
        "Apologies were received from Cllr Ash.",
        "Present members spoke",
        "The meeting",
        "Public Questions:",
        "Public Meeting",
        "Clerk",
    ],
)
def test_ordinary_text_is_not_a_label(text):
    assert attendance_label(text) is None


def test_a_paragraph_is_split_at_its_labels():
    assert split_at_labels("Cllr Ash (work). Absent without apology: Cllr Elm.") == [
        "Cllr Ash (work).",
        "Absent without apology: Cllr Elm.",
    ]
    assert split_at_labels("Cllr Ash spoke. The reason was this: rain.") == [
        "Cllr Ash spoke. The reason was this: rain."
    ]
