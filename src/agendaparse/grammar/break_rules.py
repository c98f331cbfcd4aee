"""The reasons why a line starts a paragraph or joins the line above. `paragraph_starts` applies them.

The value of each is an example, in which " / " marks a line break. The rule decides the last break of its example.
"""

from enum import Enum, unique


@unique
class Start(Enum):
    """Why a line starts a paragraph."""

    # By the words alone, however full the line above is
    UNDER_HEADING_WITH_OFFICE = "2. Report of the County Councillor / Cllr Ash spoke."
    ADDRESSED_RECOMMENDATION = "This report supports the aim of a safe harbour / Recommendation to Harbour Advisory"
    MEETING_OF_A_REPORT = "REPAIRS TO THE PIER / Cabinet - 4 May 2031"
    REPORT_LABEL = "Report of the Chief Officer for the Coast / Status For Decision"
    SECTION_HEADING = "That the pier be closed for the winter / Introduction and Background"
    SENTENCE_AFTER_ATTENDEES = "Apologies were received from Cllr Ash / Cllr Elm was also present."
    SENTENCE_UNDER_TITLE = "9. Repairs to the Pier and the Slipway / Members asked about the cost."
    NEXT_STATEMENT = "Cllr Ash declared an interest in item 4 / Cllr Elm declared an interest in item 5."
    # By the form of the lines
    UNUSUAL_LENGTH = "Works this year / new ladders"
    ROWS = "Acme Landscapes for grass cutting in June £450 / hire of the hall £25"
    POINT = "A survey of the pier, the slipway and the harbour / a) the wall"
    NUMBER = "1 Harbour Works, Coast Paths, Moorings and / 2 Grants"
    FIELD = "A survey of the pier, the slipway and the harbour / Cost: £500."
    NEXT_CLAUSE = "A survey of the pier and the slipway; and / Repairs to the wall."
    HAD_ROOM = (
        "It was agreed that the pier and both of its shelters be painted before the season. / "
        "It was agreed to buy a bench from Acme Timber / Potholes getting worse."
    )
    # Below a line that may have been wrapped
    NEXT_ENTRY = "In attendance: Ann Ash, County Councillor / Bella Elm, Clerk"
    AFTER_A_STOP = "The Harbour Master reported on the pier. / It is safe."
    NO_SENTENCE = "The bench has been repaired by the handyman / Mill Lane bin still full"
    TASK = "It was agreed to send the matter to Highways / Clerk to write."
    NEW_SENTENCE = "A new lease of the boathouse for the club / Two bids were made."
    UNDER_HEADING = "REVIEW OF THE HOUSING ALLOCATIONS POLICY / Harbour Board report on the new rules."


@unique
class Join(Enum):
    """Why a line continues the one above."""

    WORDS_RUN_ON = "That a grant be made not exceeding / £25,000."
    MID_PHRASE = "Review of the Housing Allocations Policy / for the coast"
    AFTER_ABBREVIATION = "Ropes, chains, anchors, buoys, ladders etc. / for the quay"
    ONLY_WRAPS = (  # of an author who ends paragraphs with empty lines
        "The Harbour Master reported on the state of the / pier and of the slipway, and read a letter from / "
        "the tenant, who had written to the Northern Area / Manager – Coast."
    )
    RUNNING_LIST = "Ann Ash, Bella Elm, Cyril Oak, Dora Yew, / Edgar Pine"
    END_OF_TITLE = "Pier and Promenade Trust Annual Report and Accounts / 2029/2030"
    AFTER_A_PAUSE = "Officers recommend a new lease for the club, / The Moorings."
    RUNNING_PROSE = "Money remains. Then the Head of Housing and Legal / Services said so."
    REST_OF_NAME = "2. To approve the new draft of the Medium Term / Financial Strategy."
    REST_OF_SENTENCE = "Officers recommend a new lease for the Sailing / Club."
    FULL_LINE = "3. Review of the Housing Allocations Policy and of the Tenancy / Strategy"  # as layout measures it


Rule = Start | Join
