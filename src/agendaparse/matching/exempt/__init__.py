"""Decide what is private, once, and store it in the result. Pages, rows and the model reader only read the flags.

1. A section is exempt if it, its file or its agenda item is marked, or if it is attached to an exempt report
   (`papers.py`, `margins.py`, `part_two.py`). The records of a report have no flags of their own, so a marked part
   that is printed in it closes all of it (`headings.py`). A report that only calls an appendix exempt closes that one
   (`appendices.py`).
2. The minutes, reports, RAG tables and work plans that were read from such a section are `in_exempt_section`
   (`packs.py`, `tables.py`).
3. A minute is exempt if its section is, if the public were excluded from it, or if it is in a marked annex. If that
   happened part-way, only its later paragraphs and decisions are (`minutes.py`, `endings.py`).
4. The tables and blocks that print any of this are exempt too (`tables.py`, `blocks.py`).

`excerpts.py` flags some pages of a file for a reason on its other pages. `withholding.py` adds the papers that are not
flagged, but are kept from a model. `stored_agendas.py` serves earlier results. The words are in `grammar/privacy/`.
"""

from agendaparse.matching.exempt.packs import with_exempt_flags

__all__ = ["with_exempt_flags"]
