"""Separate a pasted or printed meeting page from the site around it."""

from collections.abc import Sequence

from agendaparse.document import Block, Item
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.debates.motion_lines import parts_of
from agendaparse.grammar.meetings.bodies import find_council_name
from agendaparse.grammar.reports.headings import heading_kind
from agendaparse.grammar.sentences import ends_clause
from agendaparse.readers.meeting_page.template import PART_LABEL, is_template_text

MAX_LINK_WORDS = 6
MAX_PROSE_WORDS = 500  # in the sentences of a site, such as its notice about cookies
MIN_USUAL_LINKS = 2  # that show a run of short lines to be a menu
MENU_LINES = 8  # within which they must be

_COPYRIGHT = regex.compile(r"(?:Copyright ?©?|©(?: ?Copyright)?)[\d ,–-]*+", regex.IGNORECASE)
USUAL_LINK: regex.Pattern[str] = regex.compile(  # in the system's own menu, or in the footer of any site
    r"""calendar | committees | constitution | decisions | e?-?petitions | forward\ plans? | library | meetings
      | outside\ bodies | search\ documents | subscribe\ to\ updates | what['’]s\ new | your\ councillors
      | accessibility(?:\ statement)? | contact\ us | (?:cookies?|privacy)(?:\ \w+){0,2} | site\ ?map
      | terms\ (?:and|&|of)\ \w+ | disclaimer | back\ to\ top | facebook | twitter
    """,
    regex.IGNORECASE | regex.VERBOSE,
)


def footer_start(content: Sequence[Item]) -> int:
    """Where the site's menus start in the text from the last item's title on; its length if there are none."""
    texts = [item.text for item in content]
    first = max((at for at, text in enumerate(texts) if PART_LABEL.fullmatch(text)), default=-1) + 2
    menu = next((at for at in range(first, len(texts)) if _starts_menu(texts[at : at + MENU_LINES])), None)
    if menu is None:
        return len(content)
    start = menu
    while start > first and _may_be_link(content[start - 1]):
        start -= 1
    follows_list = texts[start - 1].endswith(":")  # so the short lines above the menu are the clerk's
    return menu if follows_list else start


def _starts_menu(texts: Sequence[str]) -> bool:
    if "©" in texts[0] and _COPYRIGHT.match(texts[0]):
        return True
    if not USUAL_LINK.fullmatch(texts[0]):
        return False
    return sum(bool(USUAL_LINK.fullmatch(text)) or "©" in text for text in texts) >= MIN_USUAL_LINKS


def _may_be_link(item: Item) -> bool:
    text = item.text
    if not isinstance(item, Block) or item.word_count > MAX_LINK_WORDS or any(map(str.isdecimal, text)):
        return False
    return not (ends_clause(text) or ":" in text or is_template_text(text) or parts_of(text))


def holds_business(site: Sequence[Item]) -> bool:
    """Whether the text around a page has recommendations or resolutions."""
    return any(heading_kind(item.text) == "recommendations" or item.text.startswith("RESOLVED") for item in site)


def holds_paper(site: Sequence[Item]) -> bool:
    """Whether the text around a page is more than a site's, as when the print is bound with reports."""
    if holds_business(site):
        return True
    return sum(len(item.text.split()) for item in site if ends_clause(item.text)) > MAX_PROSE_WORDS


def site_owner(site: Sequence[Item]) -> str | None:
    """The council in the site's copyright notice, or else the only one that its menus name."""
    for item in site:
        if (notice := _COPYRIGHT.match(item.text)) and (name := find_council_name(item.text[notice.end() :])):
            return name
    names = {name for item in site if (name := find_council_name(item.text))}
    return names.pop() if len(names) == 1 else None
