"""The wording of lists of payments: their headings, their totals, and the amounts in a line of text."""

import re
from collections.abc import Iterable, Sequence
from functools import lru_cache
from itertools import accumulate, pairwise
from typing import Literal, NamedTuple, cast

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.dates import MONTH
from agendaparse.grammar.label_ends import LABEL_MARK
from agendaparse.grammar.names.titles import COMMON_HONORIFIC, PAYEE_CLLR
from agendaparse.grammar.names.words import COMPANY_SUFFIX
from agendaparse.grammar.numbers.amounts import read_amount
from agendaparse.grammar.sentences import (
    BRACKETS,
    first_sentence,
    has_finite_verb,
    sentence_end,
    sentences,
    without_brackets,
)
from agendaparse.grammar.text import contains_any
from agendaparse.utils.grouping import group_consecutive

Subject = Literal["payments", "receipts", "balances", "other"]
"""What the amounts under a heading are. "other" is for budgets, quotations, and receipts mixed with payments."""

PENNY = 0.005  # pounds by which a total may differ from the sum of its rows
VAT_RATES = (0.05, 0.15, 0.175, 0.2)  # the standard rate was 17.5% until 2011, and 15% in 2009
MAX_ROW_WORDS = 30  # running text has more
MAX_AMOUNT_CHARS = 20
MAX_ROW_AMOUNTS = 6
MAX_LIST_ROWS = 500  # rows that one total can cover

_PAYING_STEMS = (
    "pay", "paid", "cheque", "chq", "invoice", "bill", "debit", "disburs", "outgoing", "spend", "expenditure",
    "accounts", "talu", "taliad", "creditor", "voucher", "expenses", "bacs", "money out", "monies out",
    "money spent",
)  # fmt: skip
_STILL = r"(?! (?: \ over )? \ (?: last | in | at | from | previously | now )\b )"  # "not paid last month" is paid now
_SUBJECT = regex.compile(
    rf"""(?ix) \m (?: ^ | (?= \w{{4}} | to \s+ p ) ) (?:    # short words are skipped for speed
      (?P<ignored> income \s+ tax | (?: with | against ) \s+ receipts? | (?: within | from ) \s+ budget )
    | (?P<receipts> (?: payments? | cheques? | paid | money | monies ) \s+ (?: (?: was | were | ha[sv]e?\s+been ) \s+ )?
                    (?: received | banked | into | in (?= \W*$ | \s*[:(\t–-] | \s+ (?: to | at | since | on )\b ) )
                  | receipts | income | incomings | deposits | ^credits (?= \W*$ ) | derbyniadau )
    | (?P<other> budgets? | quotes | quotations | tenders | estimates | unpresented | uncleared
               | (?: budgeted | estimated | forecast | projected ) \s+ payments
               | (?: charges | fees | rents? | allowances ) \s+ payable
               | (?: ^ | (?: payments | invoices | cheques | grants ) \s+ (?: (?: are | were ) \s+ )? )
                 (?: on \s+ hold | withheld | not \s+ approved ) {_STILL}
               | (?: (?: payments | invoices ) \s+ (?: were \s+ )? (?: deferred | refused | rejected | held )
                   | ^(?: deferred | refused | rejected ) \s+ (?: payments | invoices ) ) {_STILL}
               | outstanding \s+ cheques | (?: cheques | payments ) \s+ outstanding )
    | (?P<holdings> (?<! \b(?: from | out\ of | against | to | and ) \  (?: \w+\  ){{0,2}} | &\  )
                    (?<! \b(?: payments? | paid | cheques | invoices ) (?: \ \w+ ){{0,2}} ,?  # "Payment of grant funds"
                         \  (?: of | with | using ) \  (?: \w+\  ){{0,2}} )
                    (?: reserves? | funds | savings | balances? ) (?: \ of\ £[\d,.]++ )? ,?
                    (?: \ (?: now | is | are | were ) )*
                    \  (?: consist\w* | compris\w+ | made\ up | stands? | stood | held | as\ follows ) )
    | (?P<balances> balances? | reconciliations? | reserves )
    | (?P<payments> payments? | to\s+pay | paid | payable | cheques | invoices | bills | direct\s+debits | disbursements
                  | (?: schedule | list | items | following ) \s+ (?: of\s+ )?
                    (?: expenditure | accounts | cheque | invoice )
                  | (?: spend\w* | expenditure | expenses ) \s+ (?: over | since | approved | authorised | to \s+ be )
                  | expenditure \s+ (?: for | in | during ) \s+ (?: the \s+ )? (?: month | period )
                  | (?: approve | authorise ) \s+ expenditure | accounts \s+ for \s+ (?: approval | authorisation )
                  | (?: money | monies ) \s+ out | settle \s+ the \s+ (?: \w+ \s+ )? accounts
                  | ^(?: (?: {MONTH} \s )? (?: expenditure | expenses ) | debits ) (?= \W*$ )
                  | outgoings | invoice \s+ received | money \s+ spent | taliadau | talu )
    | (?P<received> received )
    )(?!\w)"""
)
_SUBJECT_STEMS = (  # each match has one, and most paragraphs none
    "pay paid cheque money monies recei incom deposit credit derbyn budget quot tender estimate unpres unclear hold "
    "withheld approved invoice balance reconcil reserve bills debit disburse spend expen accounts outgoing tali talu "
    "funds savings"
).split()
# "payment in lieu", "developer payments", "commuted sums". The council itself pays in "in lieu of holiday",
# "paid to the developer" and "paid from commuted sums".
_OTHER_PAYER = regex.compile(
    r"""(?ix) \b(?: in\ lieu\b (?! .{0,30} \b(?: meeting | holiday | leave | notice ) )
    | (?<! \b(?: to | web | website )\ (?: the\  )? ) (?: developer | applicant\b )
    | (?<! \bfrom\ (?: the\  )? ) (?: commuted | (?: section\  | s\.?\ ? ) 106\ (?: agree | oblig | contrib ) ) )"""
)
_EXPENDITURE = regex.compile(r"(?i)(?:expenditure|expenses|outgoings)\W*")
_BUDGET = regex.compile(
    r"""(?<! (?: within | from | finance \W{1,3} (?:and\s)? ) \s? )  # not "within budget", not "Finance and Budget"
        \b (?: budgets? | estimates | forecast | out-?turn ) \b      # "Draft budget", "Projected out-turn"
    """,
    regex.IX,
)
_PAYMENTS = regex.compile(r"(?i)payments\W*")
_BUDGET_ALONE = regex.compile(  # unlike "Budget and Accounts", it leaves no room for a list of payments
    r"""(?ix) [\d\W]*+ (?: (?: draft | proposed | annual | medium[ -]term )\  )?
        (?: budget (?:\ and\ precept)? | precept (?:\ and\ budget)? | financial\ (?: plan | strategy ) )
        (?:\ setting)? (?:\ for)? [\d\W]*+
      | the\ following\ (?:draft\ )? budget\ was\ \w+ \W*"""
)
_POINTS_DOWN = regex.compile(r"(?i)\b(?:following|follows|below(?! (?:the|budget|£|(?:agenda )?item \d)))\b")
_POINTS_UP = regex.compile(
    r"""\b (?: the\s+above | these ) \s+
        (?: payments | cheques | invoices | bills  # "the above cheques were signed"
          | (?:be|were) \s+ paid                   # "that these be paid"
        ) \b""",
    regex.IX,
)
_METHOD = regex.compile(
    r"""(?x) \b(?i: (?: chq | cheque | siec | ch (?=\.\sno) ) \.? (?: \s (?: no | number | rhif )\b \.? )? \s? \d{3}
              | direct \s debit\b )
    | \b(?: BACS | D/D | S/O )\b
    | ^DD (?= \s \p{Lu} ) | (?<= [\t(] ) DD\b                                   # elsewhere they may be initials
    """
)
_PAYROLL = regex.compile(r"(?i)\b(?:salary|wages|PAYE)\b")
_FINANCE_WORDS = ("financ", "accounts", "treasurer", " rfo", "money", "spend", "expen", "transaction", "cyllid")
_NOT_PAID = regex.compile(  # in the words above a list: its amounts are offered, planned, owed or summed up
    r"""(?ix) \b(?: quot | price | rates\b | charges | forecast | project(?:ed|ion) | expect | precept | pledge | debtor
                 | owe[ds]\b | owing | bookings | lettings | takings | earmark | allocat | breakdown | summary
                 | reconcil | (?: next | last | the | this | financial ) \s year | to \s date | annual )"""
)
_PURPOSE = regex.compile(  # what small councils pay for
    r"""(?ix) \b(?: salar | wages | paye\b | hmrc | pension | payroll | honorari | expenses | mileage | reimburs
                 | insurance | audit | subscription | membership | training | hire | stationery | postage | stamps
                 | printing | toner | website | broadband | (?:tele)?phone\b | electricity | lighting | water\b
                 | grass | mowing | cutting | hedge | litter | cleaning | handyman | maintenance | repair | inspection
                 | wreath )"""
)
_INCOME = regex.compile(
    r"""\b (?: precept | interest | vat \s (?:refund|reclaim)                # "Bank interest", "VAT refund"
             | wayleave | burial | interment | allotment \s rents? | raised  # "Burial fee", "raised at the fair"
           ) \b""",
    regex.IX,
)
_MAY_BE_INCOME = regex.compile(r"(?i)\b(?:refund|grant|donation|contribution|share|plot|sale|from)s?\b")
_PAYEE = regex.compile(
    rf"""(?x) \b (?!limited) (?i:{COMPANY_SUFFIX})                                  # "Elm Ltd", not "limited funds"
    | \b(?: HMRC | (?: {COMMON_HONORIFIC} | {PAYEE_CLLR} ) \.?\ \p{{Lu}} )          # "Mrs Ash"
    | (?: ^ | \t ) (?: \p{{Lu}} \.?\ ){{1,3}} \p{{Lu}}\p{{Ll}}                      # "J Ash"
    | \p{{L}} (?: \t | \ [-–]\  | ,\  | \ \( ) \p{{L}}{{3}}                         # a name, then a purpose
    """
)
_REFERENCE = regex.compile(  # the number of a cheque or an invoice; a short one before a single cell may be a code
    r"^\d{6}\s\p{Lu}|^\d{3}\t[^\t]+\t|\b(?i:inv|invoice)\b\.?(?:\s(?i:no)\b\.?)?\s?\d"
)
_ODD_PENCE = regex.compile(r"\d\.(?!00)\d\d")
_ANNOUNCES = regex.compile(
    r"""\b (?: (?P<several> payments | cheques | invoices | bills )  # "Cheques were signed"
             | (?:for|in) \s+ payment | to \s+ pay                   # "approved for payment", "agreed to pay"
           ) \b""",
    regex.IX,
)
_FOLLOWING = regex.compile(r"(?i)\bfollowing\b")
_PAYMENT_OR_INVOICE = regex.compile(r"(?i)\b(?:invoices?|bills?|pay|paid|payment|payable|refund\s+to|goods)\b")
_RECEIPT = regex.compile(  # "Hall income" and "Income from lettings", but not "Income survey" or "Audit of income"
    rf"""(?ix) \breceived\b | ^(?: receipt | credit )s? \s* (?: {LABEL_MARK} | $ )
    | \b (?<! \b(?: of | on | low ) [-\ ] ) income\b
      (?! \s+ tax | \W+ (?: and\  )? exp
        | \ (?! (?: from | for | of | to | in | at | this | since | during | was | is | re | \w+ed )\b )
          (?-i:\p{{Ll}}) )"""
)
_UNPAID = regex.compile(  # said of the payment itself, not of its purpose: "Salary (tax withheld)"
    rf"""(?ix) \b (?<! previously\  ) (?: on\ hold | not\ (?: approved | authorised | agreed )
      | not\ (?: to\  )? (?: pay | renew | continue | be\ (?: paid | renewed | approved ) )
      | (?<= (?: ^ | [^\p{{L}}\ ] ) \ ? (?: (?: the | this | it | but | is | was | to | be | payment | cheque | invoice
                                               | grant | donation | subscription | request ) \  ){{0,4}} )
        (?: not\ (?: paid | renewed ) | (?: (?:with)?held (?: \ over )? | refused | declined | rejected | deferred
          | (?<= ^ | \t | cheque\  ) cancelled ) (?= \W*$ | \ until | \ pending | \ to\b ) ) ) \b {_STILL}"""
)
_WORDS_WITHOUT_PAYING = r"(?: ,? \ (?! pay | paid | cheque | invoice | expen | outgoing ) [\w/'’]++ ){0,10}?"
_MADE_UP_OF = r"(?: compris\w+ | consist\w+ | includ\w+ | made\ up )"
_CAME_TO = r"(?: was | were | is | totall\w+ | (?: amount\w+ | came )\ to | (?: stands? | stood )\ at )"
_MONEY_IN = (
    r"\b(?: income (?! \ tax ) | (?<! with\  | against\  ) receipts | (?: money | monies )\ received | ^received )"
)
# A row of payments may mention income too ("J Ash, receipts for stamps of £12"), but it has no verb and no parts.
_OTHER_SUM = rf"""(?:   # words that start an account of money which was not paid out
      {_MONEY_IN} {_WORDS_WITHOUT_PAYING} ,?
      \ (?: (?: {_CAME_TO} | (?! including ) {_MADE_UP_OF} ) {_WORDS_WITHOUT_PAYING} \ £  # "income was rent £50"
          | of\ £[\d,.]++ \ (?! including ) {_MADE_UP_OF} )                       # "income in May of £90 comprising"
    | \b(?: income (?: \ received )? | receipts | precept | budget | (?: reported | noted ) \ (?: the\  )? receipt )
      \ (?: of | at | {_CAME_TO} ) \ £                                            # "a precept of £900"
    | \b(?: balances? | reserves ) {_WORDS_WITHOUT_PAYING} \ {_CAME_TO} \ £[\d,.]++ \ {_MADE_UP_OF}
    | \b(?: ha[ds] | have | council ) \ (?: received | banked ) \ (?: a\ total\ of\  )? £    # "had received £90"
    | £[\d,.]++ \ (?: was | ha[ds]\ been ) \ (?: received | banked ) {_WORDS_WITHOUT_PAYING} ,? \ {_MADE_UP_OF} )"""
_REST_OF_SENTENCE = r"(?: [^.;:\t] | \.(?!\s) | (?<=\d): | ;(?= \ (?: and\  )? £ ) ){0,1000}+"
_REMARK = regex.compile(  # amounts in a list of payments that are no rows of it
    rf"""(?ix) \b(?: from | within ) \ (?: \w+\  ){{0,2}} budget\ of\ £[\d,.]++
    | {_OTHER_SUM} {_REST_OF_SENTENCE}                                          # "income of £90: £50 rent; £40 fees"
    | ^\(? (?: (?: this | which ) \  )? (?: includ(?:es|ing) | incl?\b | of\ which ) [^\t)]{{0,200}}+ \)? \.? $"""
)
_ACCOUNT_OF_OTHER_SUM = regex.compile(rf"(?ix) {_OTHER_SUM} {_REST_OF_SENTENCE}")
_ORDER_TO_PAY = regex.compile(
    r"""(?ix) £[\d,.]++ \ (?: should\  )? be\ (?: paid | donated | made (?! \ available ) )\b   # "fees of £50 be paid"
    | (?<! not\  ) \b to\ (?: pay | donate | make\ a\ (?: payment | donation ) )
      \ (?! [^£:]{0,60} ; ) [^£.]{0,60}+ £  # a semicolon ends the clause, but after a colon it only ends a row"""
)
_BEFORE_STATED_SUM = regex.compile(r"(?r)(?:^|\b(?:that|of|to|at|in|was|were|is|\p{Ll}+(?:ed|ing)) )$")  # not a payee
_PAYING = regex.compile(
    rf"(?i)\b(?:{'|'.join(_PAYING_STEMS)}|approv|authoris|agreed|resolved|reimburs|spent|donate|salar|wages)"
)
_TURN_TO_PAYMENTS = regex.compile(r"(?i)(?:,| and) (?=payments|cheques)")
_LEAD_IN = regex.compile(  # of a list that completes its sentence: "and expenditure was J Ash £9, Elm Ltd £4"
    r"(?i:(?:^|[,.] | and )(?:the )?(?:expenditure|payments|cheques|outgoings)(?: made)? (?:was|were)) (?=\p{Lu})"
)
_RUN_IN_AMOUNT = regex.compile(r"£[^£]{1,50}(?:,| and) [^£]{0,50}+£")  # "£20.00 (rent), £5.00"
_LEADING_PURPOSE = regex.compile(  # the first word, and those after it that do not look like the start of a name
    rf"""(?x) \S+ (?: (?: \ \S+ ){{0,3}} \  (?: (?!and\b|of\b) \p{{Ll}}\S* | \d{{2,4}} | (?i:{MONTH}) ) )?
    (?= \ \p{{Lu}} )"""
)
_TOTAL = regex.compile(
    r"""(?ix)
      ^(?: (?: grand | sub | net | gross | monthly | running ) [\s-]* )? (?: totals? | cyfanswm )
        (?: \W*$ | \W+ (?: payments? | paid | expenditure | spend | spent | receipts | income | cash | for | of | to
                         | this | all | cheques | amount | value | costs? | due | payable | net | gross | \d+
                         | inc\w* | outgoings | invoices | bills )\b )
    | \b (?<! \bin\  ) (?: sub[\s-]? )? totals? \W*$ | ^in\ total\W*$           # "Staff costs total"
    """
)
_TRAILING_TOTAL = regex.compile(r" (?:(?:Sub|Grand)[ -]?[Tt]|T)otal$")
_BALANCE = regex.compile(
    r"""(?ix)
      ^balances? (?: \W*$ | \W+ (?: at | as | on | in | per | after | [bc] \W? f (?:wd)? | \d+ )\b )
    | \b(?: opening | closing | bank | cash | account | cashbook | current ) \s+ balances?\b
    | \b(?: brought | carried ) \s+ (?: forward | fwd | down )\b | ^[bc]/f(?:wd)?\b | ^leaving \W* $
    | \b(?: current | deposit | savings | reserve | business | community | premium | treasurer\W?s? ) \s+
        (?: account | a/c ) \W* (?: \w+ \W* )?$ | \bas \s+ at \s+ \d
    | ^(?: less \W+ )? payments \W*$                                            # a line of a bank reconciliation
    | ^(?: less | plus | add ) \W+ (?: total \s+ )? (?: payments | expenditure | receipts | income )\b
    | ^(?: total \s+ )? (?: payments | expenditure | spend ) \s+ (?: so \s+ far | (?: year \s+ )? to \s+ date )
    | ^(?: (?: summary | statement ) \s+ of \s+ accounts? | (?: financial \s+ )? position ) \s+ (?: as | at | on )\b
    """
)
_PENCE = re.compile(r"\.\d\d")  # `re` finds a single first character much faster
_POUNDS = r"(?: \d{1,3} (?: ,\d{3} ){1,3} | \d{1,9} )"
_MONEY = regex.compile(
    rf"""(?x)
    (?: (?<= ^ | \t ) [-−] )?
    (?: £ \ ? \d\d? (?: ,\ | [.\ ] ) \d{{3}} \.\d\d                                       # "£1, 250.00"
      | £ \ * \d \  (?: \d{{0,2}} ,\ ?\d{{3}} | \d\d? )? \.\d\d                           # "£ 1 20.00", from a sheet
      | £ \ + \d \  (?: \d{{0,2}} ,\d{{3}} | \d\d? ) $                                   # "£ 1 ,250"
      | £ \ ? -? {_POUNDS}                                                              # "£50", "£ 1,250.00"
        (?: (?: \ ?\.\ ? | [,:-] ) \d\d (?! \d | [.,/]\d ) | \.\d (?: \ \d (?= \t | $ ) )? )?
      | (?<! [\w.,/:$€£] | [$€]\ | \b(?i: at | section | paragraph )\  )
        {_POUNDS} \.\d\d                             # "50.00", but not a time
        (?! \ ? (?i: [ap]\.?m | hours | hrs | miles )\b )
      | (?<= \t ) {_POUNDS} \.\d (?= \t | $ ) )                                         # "50.5" from a spreadsheet
    (?! [\d%] | [.,/]\d | \ ? (?i: k | m | bn | million )\b )
    (?: \ ? (?: CR | Cr | cr )\b )?"""
)
_WITHIN_ROW = regex.compile(  # between the amounts of one payment: "£50.00 plus VAT £10.00 = £60.00"
    r"(?i)(?:[^\p{L};]|\b(?:vat|nett?|gross|total|plus|less|inc|incl|includ\w+|of|which|nil|n/a|x|each)\b)*+"
)
_ADDED = regex.compile(r"(?i)\+|\bplus\b")
ADDED_VAT: regex.Pattern[str] = regex.compile(  # after a net amount: "+ £10.00 VAT", "(plus VAT of £10)", "ex VAT"
    rf"""(?ix) [\s(]* (?: \+ | \bplus | \band(?=\s£) | \bex(?:cl\w*)?\.? ) \s*
    (?: (?P<vat> £?{_POUNDS} (?:\.\d\d)? ) \s* \(? vat\b
      | (?:\d\d?%\s)? vat\b (?: (?:\sof)? [\s(]* (?P<vat> (?= £ | \d+\.\d\d ) £?{_POUNDS} (?:\.\d\d)? ) )? )"""
)
_END_OF_ROW = regex.compile(
    r"[^;]*;|[^()]*\p{Ll}{5}\.(?= )|\s*(?:\([^()]*\))?[,.]?"
)  # after its amount, in a list that is run in
_HEADING_END = regex.compile(r"(?r):[-–]?|(?<=^(?i:payments|receipts|income|expenditure))(?:\t|\ [-–])")
_STARTS_RECEIPTS = regex.compile(r"(?i)(?:receipts|income(?!\ tax))\b")
_BREAK = regex.compile(r"(?r)\t|\ [-–]\ |(?<=\p{Ll}{4})[.;]\ ")
_END_OF_CLAUSE = regex.compile(r"[\t.,;:–-]|$|\G [Pp]roposed")
# Where prose may resume after a payment: "for mowing. Both", "for mowing The Clerk", but not "for St. Mary's".
_NEXT_SENTENCE = regex.compile(rf"(?<=^|[\d)]|\p{{Ll}}{{4}})\. \p{{Lu}}| (?=(?:The|It|These|Members|{PAYEE_CLLR}) )")
_LEADER = regex.compile(r"[.…_]{3,}")
_WORD = regex.compile(r"\p{L}")
_PUNCTUATION = " -–—:;,=…"


class MoneyEntry(NamedTuple):
    """A line of a list of amounts.

    Attributes:
        before: The cells before its amounts.
        amounts: Its amounts as printed, such as net, VAT and gross.
        after: The cells after them.
    """

    before: tuple[str, ...]
    amounts: tuple[str, ...] = ()
    after: tuple[str, ...] = ()

    @property
    def paid(self) -> int:
        """The index of the amount that was paid, which is the largest."""
        return max(reversed(range(len(self.amounts))), key=lambda at: abs(pounds_of(self.amounts[at])), default=0)

    @property
    def pounds(self) -> float:
        """The amount that was paid."""
        return pounds_of(self.amounts[self.paid]) if self.amounts else 0.0


@lru_cache(maxsize=2048)
def may_mention_payments(text: str) -> bool:
    """A quick test, which every heading and column header of a list of payments passes."""
    return contains_any(text.lower(), _PAYING_STEMS)


@lru_cache(maxsize=256)  # the reader and the checks ask about the same headings
def subject_of(text: str | None) -> Subject | None:
    """What a heading or a paragraph says that the amounts under it are; None if it does not say."""
    sentence = sentence_on_money(text or "")
    following = _FOLLOWING.search(sentence)
    found = [
        match.lastgroup for match in (following and _subjects(sentence[following.start() :])) or _subjects(sentence)
    ]
    if "payments" in found and _OTHER_PAYER.search(sentence):
        return "other"
    if "other" in found or {"payments", "receipts"} <= set(found):
        return "other"
    subject = next((kind for kind in found if kind != "received"), "receipts" if found else None)
    ends_with_holdings = found[-1:] == ["holdings"]  # "After these payments, the reserves consist of:"
    if subject == "holdings" or (ends_with_holdings and not following):
        return "balances"
    return cast("Subject | None", subject)


def subject_under(heading: str | None, *above: str | None) -> Subject | None:
    """The subject of a heading under some others. In a budget, "Expenditure" is planned and not paid."""
    is_expenditure = is_expenditure_heading(heading)
    if is_expenditure and any(_BUDGET.search(text) for text in above if text):
        return "other"
    is_spending = is_expenditure or _PAYMENTS.fullmatch(heading or "")
    if is_spending and any(_BUDGET_ALONE.fullmatch(text) for text in above if text):
        return "other"
    return subject_of(heading)


def is_expenditure_heading(text: str | None) -> bool:
    """Whether a text is only a word such as "Expenditure", which also heads a part of a budget or of accounts."""
    return _EXPENDITURE.fullmatch(text or "") is not None


def sentence_on_money(text: str) -> str:
    """The last sentence of a text that mentions a kind of money; empty if none does."""
    starts = [match.start() for match in _subjects(text)]
    return [sentence for start, sentence in sentences(text) if start <= starts[-1]][-1] if starts else ""


@lru_cache(maxsize=1024)
def _subjects(text: str) -> tuple[regex.Match[str], ...]:
    if not contains_any(text.lower(), _SUBJECT_STEMS):
        return ()
    return tuple(match for match in _SUBJECT.finditer(text) if match.lastgroup != "ignored")


def introduces_list(text: str) -> bool:
    """Whether a text refers to what is printed below it."""
    return text.rstrip(" -–").endswith((":", ";")) or ("low" in text.lower() and _POINTS_DOWN.search(text) is not None)


def may_introduce_payments(sentence: str) -> bool:
    """Whether a sentence that does not refer to a list may still lead into one: "The cheques were signed"."""
    match = _ANNOUNCES.search(sentence) if _subjects(sentence) else None
    return match is not None and (match["several"] is not None or not has_money(sentence))


def reference_to_list_above(text: str) -> str:
    """The words by which a text calls the list above it payments; empty if it has none."""
    return match[0] if (match := _POINTS_UP.search(text)) else ""


def says_how_paid(row: str) -> bool:
    """Whether a row has the number of a cheque, or a mark such as "BACS" or "DD"."""
    return _METHOD.search(row) is not None


def names_purpose(text: str) -> bool:
    """Whether a text says what a payment is for: "Hall hire", "Donation"."""
    return any(pattern.search(text) for pattern in (_PURPOSE, _MAY_BE_INCOME, _PAYMENT_OR_INVOICE))


def is_about_finance(heading: str) -> bool:
    """Whether a heading is about the council's own money, so that it may have payments under it."""
    return contains_any(f" {heading.lower()}", _FINANCE_WORDS)


def suggests_other_amounts(heading: str) -> bool:
    """Whether the words above a list suggest prices, plans or sums for a year, whose rows are like payments."""
    return _NOT_PAID.search(heading) is not None


def looks_like_payment(row: str, *, under_finance: bool) -> bool:
    """Whether a row says how it was paid, or is a usual cost to the penny, which a budget would round."""
    if says_how_paid(row):
        return True
    purpose = _PURPOSE if under_finance else _PAYROLL
    is_cost = _ODD_PENCE.search(row) is not None and purpose.search(row) is not None and not _INCOME.search(row)
    return is_cost and not any(is_balance_label(cell) for entry in read_entries(row)[:1] for cell in entry.before)


def are_payments(entries: Sequence[MoneyEntry], headings: Sequence[str]) -> bool:
    """Whether the rows of a list are payments although none of its headings says so.

    A budget names no payees and rounds its amounts, and quotations are all for one purpose. So payments have payees
    or VAT, odd pence and different purposes, or else the numbers of cheques or invoices and one of the first two.
    No row may be a receipt, or compare two amounts.
    """
    rows = [entry for entry in entries if not _is_total_or_balance(entry)]
    texts = [text for row in rows if (text := "\t".join(row.before + row.after))]
    if len(texts) < 2 or not _allow_payments(headings):
        return False
    if any(is_receipt_label(text) or _INCOME.search(text) for text in texts) or not all(map(_is_one_sum, rows)):
        return False
    is_named = any(map(_has_vat, rows)) or _have_payees(texts)
    is_exact = any(_ODD_PENCE.search(amount) for row in rows for amount in row.amounts)
    if _have_references(texts):
        return is_named or is_exact
    return is_named and is_exact and _are_varied_costs(texts)


def _is_total_or_balance(entry: MoneyEntry) -> bool:
    return any(is_total_label(cell) or is_balance_label(cell) for cell in entry.before)


def _allow_payments(headings: Sequence[str]) -> bool:
    """Whether one heading is about finance, and none is about other amounts: "Finance", but not with "Quotations"."""
    if not any(map(is_about_finance, headings)):
        return False
    return not any(rules_out_payments(heading) or suggests_other_amounts(heading) for heading in headings)


def _has_vat(entry: MoneyEntry) -> bool:
    """Whether the second amount of a row is the VAT on its first: "50.00  10.00  60.00"."""
    if len(entry.amounts) < 2:
        return False
    net, vat = map(pounds_of, entry.amounts[:2])
    return is_vat_on(vat, net)


def _have_payees(rows: Sequence[str]) -> bool:
    """Whether at least half the rows name a payee: "J Ash", "Elm Ltd"."""
    return 2 * sum(_PAYEE.search(row) is not None for row in rows) >= len(rows)


def _have_references(rows: Sequence[str]) -> bool:
    """Whether most rows have the number of a cheque or an invoice, or say how they were paid."""
    return 2 * sum(_REFERENCE.search(row) is not None or says_how_paid(row) for row in rows) > len(rows)


def _are_varied_costs(rows: Sequence[str]) -> bool:
    """Whether rows have several purposes, such as wages and mowing, and none that may be income, such as a grant."""
    purposes = {match[0].lower() for row in rows if (match := _PURPOSE.search(row))}
    return len(purposes) > 1 and not any(map(_MAY_BE_INCOME.search, rows))


def _is_one_sum(entry: MoneyEntry) -> bool:
    """Whether the amounts of a row are one amount, with or without its VAT."""
    *parts, paid = sorted(value for value in map(pounds_of, entry.amounts) if value) or [0.0]
    if parts in ([], [paid]):
        return True
    return parts[0] <= max(VAT_RATES) * paid + PENNY and (len(parts) == 1 or is_sum_of_last(paid, parts))


def is_vat_on(vat: float, net: float) -> bool:
    """Whether an amount is the VAT that is added to another, and not the VAT that is included in it."""
    return any(abs(vat - rate * net) <= PENNY < abs(vat - rate * net / (1 + rate)) for rate in VAT_RATES)


def rules_out_payments(heading: str) -> bool:
    """Whether a heading is about a budget, quotations or receipts. "Income and expenditure" leaves it open."""
    found = [match.lastgroup for match in _subjects(heading)]
    only_receipts = subject_of(heading) == "receipts" and not may_mention_payments(_SUBJECT.sub("", heading))
    return "other" in found or only_receipts


def is_total_label(text: str) -> bool:
    """Whether the words of a row call it a total. "Total Gas Ltd" is a payee."""
    return _TOTAL.search(text) is not None


@lru_cache(maxsize=256)  # the reader and the checks ask about the same rows
def is_balance_label(text: str) -> bool:
    """Whether the words of a row call it a balance. "Balance of fee" is a payment."""
    return _BALANCE.search(text) is not None


def is_receipt_label(text: str) -> bool:
    """Whether the words of a row say that the money came in. An invoice that was received is paid."""
    return _RECEIPT.search(text) is not None and _PAYMENT_OR_INVOICE.search(text) is None


def orders_payment(decision: str) -> bool:
    """Whether the words of a decision are that a stated sum be paid."""
    return _ORDER_TO_PAY.search(decision) is not None


def is_unpaid_label(text: str) -> bool:
    """Whether the words of a row say that it was held or refused."""
    return _UNPAID.search(text) is not None


def may_head_payees(text: str | None) -> bool:
    """Whether a table of payees under a text is of payments: the text is no heading of other amounts."""
    subject = subject_of(text)
    sentence = sentence_on_money(text or "")
    is_remark = has_finite_verb(sentence) and not introduces_list(sentence)
    if subject == "receipts":
        return not rules_out_payments(sentence) or (is_remark and has_money(sentence))
    return subject != "other" or (is_remark and not is_unpaid_label(sentence))


def with_purposes_last(entries: Sequence[MoneyEntry]) -> list[MoneyEntry]:
    """Return each purpose to its row, in a list without line breaks whose last column is the purpose."""
    rows = list(entries[:1])
    for entry in entries[1:]:
        purpose = _LEADING_PURPOSE.match(entry.before[0]) if len(entry.before) == 1 and not rows[-1].after else None
        if purpose:
            rows[-1] = rows[-1]._replace(after=(purpose[0],))
        rows.append(entry._replace(before=_cells(entry.before[0][purpose.end() :])) if purpose else entry)
    return rows


def split_off_total(entry: MoneyEntry) -> list[MoneyEntry]:
    """Separate the last payment from a total that shares its cells: "Mowing Sub Total | £96.00 £410.00"."""
    words = "\t".join(entry.before)
    label = _TRAILING_TOTAL.search(words)
    if label is None or len(entry.amounts) != 2 or _TRAILING_TOTAL.fullmatch(f" {entry.before[-1]}"):
        return [entry]
    paid, total = entry.amounts
    return [MoneyEntry(_cells(words[: label.start()]), (paid,), entry.after), MoneyEntry(_cells(label[0]), (total,))]


def is_sum_of_last(total: float, amounts: Sequence[float]) -> bool:
    """Whether an amount is the sum of the last two or more of some amounts."""
    sums = list(accumulate(reversed(amounts[-MAX_LIST_ROWS:])))
    return any(abs(running_sum - total) < PENNY for running_sum in sums[1:])


def has_money(text: str) -> bool:
    """Whether a text has an amount with a pound sign or with pence."""
    return _first_amount(text) is not None


@lru_cache(maxsize=4096)  # each line is tested as a row, a heading and a sentence
def _first_amount(text: str) -> regex.Match[str] | None:
    """Find the first amount. The full pattern is slow, so it starts near the first pound sign or pence."""
    if "£" in text:
        sign = text.index("£")
        hint = pence.start() if (pence := _PENCE.search(text, 0, sign)) else sign
    elif pence := _PENCE.search(text):
        hint = pence.start()
    else:
        return None
    return _MONEY.search(text, max(hint - MAX_AMOUNT_CHARS, 0))


def money_in(text: str) -> list[float]:
    """The amounts in a text, in pounds."""
    return [pounds_of(match[0]) for match in _MONEY.finditer(text)]


@lru_cache(maxsize=256)
def pounds_of(text: str) -> float:
    """The value of a printed amount."""
    amount = read_amount(text)
    return amount.number if amount else 0.0


def split_heading(line: str, *, in_list: bool) -> tuple[str, str]:
    """Split a line into a heading about money, which may be empty, and the list that is run in after it.

    Within a list only a colon ends a heading, because dashes and tabs separate the cells of its rows.
    """
    first = _first_amount(line)
    if first is None:
        return "", line
    for pattern in (_HEADING_END,) if in_list else (_HEADING_END, _BREAK):
        if end := pattern.search(line, 0, first.start()):
            heading = line[: end.start()]
            rest = line[end.end() :].strip()
            if pattern is _BREAK and _changes_subject(heading, rest):
                break
            if subject_of(heading) and _WORD.search(rest) and not is_total_label(heading):
                return line[: end.end()].strip(), rest
    receipts = _STARTS_RECEIPTS.match(line)
    return (receipts[0], line[receipts.end() :].strip()) if receipts else ("", line)


def _changes_subject(before: str, after: str) -> bool:
    """Whether a remark is followed by a sentence on other money: "Bills were higher." and "Reserves were £900"."""
    is_remark = has_finite_verb(before) and not introduces_list(before)
    return is_remark and subject_of(after) is not None and (introduces_list(after) or not read_entries(after))


@lru_cache(maxsize=256)
def read_entries(line: str) -> Sequence[MoneyEntry]:
    """Read a line, with tabs between any cells, as one or more entries; none if it is prose or has no amount.

    Amounts in brackets, and in the text of a line that has a cell of its own for the amount, only describe the entry.
    """
    if not has_money(line):
        return []
    listed = _blanked(_REMARK, line)
    groups = _groups(line, list(_MONEY.finditer(_blanked(BRACKETS, listed))) or list(_MONEY.finditer(listed))[:1])
    in_cells = [group for group in groups if "\t" in line and any(_is_cell(line, amount) for amount in group)]
    if not groups:
        return []
    groups = in_cells or _without_parts(line, groups)
    amount_first = not _WORD.search(line, 0, groups[0][0].start())
    cuts = [
        after[0].start() if amount_first else _row_end(line, before[-1].end(), after[0].start())
        for before, after in pairwise(groups)
    ]
    lead_in = _LEAD_IN.search(line, 0, groups[0][0].start()) if cuts else None
    parts = list(zip(groups, pairwise([lead_in.end() if lead_in else 0, *cuts, len(line)]), strict=True))
    if in_cells:
        return [_entry(line, group, *span) for group, span in parts]
    reported = _end_of_report(line, *parts[0]) if cuts else 0
    listed_parts = [(group, span) for group, span in parts if group[0].start() >= reported]
    rows = [(group, span) for group, span in listed_parts if not _is_in_sentence(line, group, *span)]
    return [_entry(line, group, *span) for group, span in rows] if 2 * len(rows) > len(parts) else []


def _end_of_report(line: str, first: _Group, span: tuple[int, int]) -> int:
    """Where a sentence ends that states a sum, but not that it is paid: "It was said that £90 had come in, £50 from".

    Its later amounts are details of that sum, however much they resemble rows. 0 if the line starts otherwise.
    """
    if not _is_in_sentence(line, first, *span) or not _BEFORE_STATED_SUM.match(line, 0, first[0].start()):
        return 0
    end = sentence_end(line, first[0].start())
    paying = _PAYING.search(line, 0, end)
    if paying is None:
        return end
    return paying.start() if paying.start() > first[-1].end() else 0


def continues_other_sum(above: Sequence[str], line: str) -> bool:
    """Whether a line has further parts of a sum that was not paid, such as income, in a sentence that is still open."""
    if not _RUN_IN_AMOUNT.search(line):
        return False
    if subject_of(line.partition("£")[0]) == "payments":  # the sentence above only lacks its full stop
        return False
    before = " ".join(above)
    if read_entries(before):  # a row with a remark: "Oak Ltd £400.00 (budget was £500)"
        return False
    return any(
        match.start() < len(before) < match.end() for match in _ACCOUNT_OF_OTHER_SUM.finditer(f"{before} {line}")
    )


def after_other_sum(sentence: str) -> str:
    """Any list of payments that ends a sentence on income: "Income was £50 and payments were Ash £9, Elm £4"."""
    account = _ACCOUNT_OF_OTHER_SUM.search(sentence)
    turn = _TURN_TO_PAYMENTS.search(sentence, account.start()) if account else None
    rest = sentence[turn.end() :] if turn else ""
    return rest if _RUN_IN_AMOUNT.search(rest) else ""


def _blanked(pattern: regex.Pattern[str], text: str) -> str:
    return pattern.sub(lambda match: " " * len(match[0]), text)


def _is_in_sentence(line: str, group: _Group, start: int, end: int) -> bool:
    """Whether some amounts are part of running text. A remark that follows them after punctuation does not count."""
    *parts, gross = (pounds_of(amount[0]) for amount in group)
    if is_sum_of_last(gross, parts) and not _WORD.search(line, group[0].end(), group[-1].start()):
        return False  # columns of net, VAT and gross
    clause = _END_OF_CLAUSE.search(line, group[-1].end(), end)
    text = line[start : clause.start() if clause else end]
    return has_finite_verb(text) or without_brackets(text).count(" ") >= MAX_ROW_WORDS


_Group = list["regex.Match[str]"]


def _groups(line: str, found: Iterable[regex.Match[str]]) -> list[_Group]:
    """Group the amounts by payment. Without a printed sum, an amount that is added is a payment too, or else VAT."""
    parts: list[_Group] = []
    for group in group_consecutive(found, lambda group, match: _is_same_payment(line, group, match)):
        is_added = len(group) == 2 and _ADDED.search(line, group[0].end(), group[1].start()) and _is_smaller(*group)
        parts += [group[:1], group[1:]] if is_added else [group]
    vat = {added.start("vat") for part in parts if (added := ADDED_VAT.match(line, part[-1].end()))}
    return [part for part in parts if part[0].start() not in vat]


def _is_same_payment(line: str, group: _Group, match: regex.Match[str]) -> bool:
    """Whether an amount belongs with those before it. Net, VAT and gross are complete, and a total must add up."""
    between = _WITHIN_ROW.fullmatch(line, group[-1].end(), match.start())
    if between is None or len(group) >= MAX_ROW_AMOUNTS:
        return False
    values = [pounds_of(amount[0]) for amount in group]
    if is_sum_of_last(values[-1], values[:-1]):
        return False
    return "total" not in between[0].casefold() or is_sum_of_last(pounds_of(match[0]), values)


def _is_smaller(first: regex.Match[str], second: regex.Match[str]) -> bool:
    return pounds_of(second[0]) < pounds_of(first[0])


def _without_parts(line: str, groups: list[_Group]) -> list[_Group]:
    """Keep only the sum, if a line gives one payment and its parts: "Clerk £320.00, salary £300.00, travel £20.00"."""
    amounts = [amount for group in groups for amount in group]
    if len(groups) < 2 or not 2 < len(amounts) <= MAX_ROW_AMOUNTS or ";" in line or "total" in line.casefold():
        return groups
    values = [pounds_of(amount[0]) for amount in amounts]
    at = next((at for at in (0, -1) if abs(sum(values) - 2 * values[at]) < PENNY), None)
    return groups if at is None else [[amounts[at]]]


def _is_cell(line: str, match: regex.Match[str]) -> bool:
    return line[match.start() - 1 : match.start()] in "\t" and line[match.end() : match.end() + 1] in "\t"


def _row_end(line: str, start: int, end: int) -> int:
    start = vat.end() if (vat := ADDED_VAT.match(line, start, end)) else start
    match = _END_OF_ROW.match(line, start, end)
    return match.end() if match else start


def _entry(line: str, group: _Group, start: int, end: int) -> MoneyEntry:
    """The entry in part of a line, without words between its amounts ("plus VAT") or sentences after it."""
    before, after = line[start : group[0].start()], line[group[-1].end() : end]
    if _WORD.search(before) and (rest := _NEXT_SENTENCE.search(after)) and has_finite_verb(after[rest.start() :]):
        after = after if is_unpaid_label(first_sentence(after.lstrip(". "))) else after[: rest.start()]
    if before.endswith("(") and after.startswith(")"):
        if before.endswith("\t("):  # a credit, as in accounts
            return MoneyEntry(_cells(before[:-1]), (f"({group[0][0]})",), _cells(after[1:]))
        before, after = before[:-1], after[1:]
    return MoneyEntry(_cells(before), tuple(amount[0] for amount in group), _cells(after.removeprefix("p ")))


def _cells(text: str) -> tuple[str, ...]:
    cells = (cell.strip(_PUNCTUATION) for cell in _LEADER.sub("\t", text).split("\t"))
    return tuple(cell for cell in cells if any(map(str.isalnum, cell)))
