"""The syntax of the number that a line, a heading or a cell starts with, which `labels.read_number` parses.

It has every form of number and ignores the words after it. Each caller adds what its context requires.
"""

from agendaparse.grammar import lazy_regex as regex

NUMBER: regex.Pattern[str] = regex.compile(
    r"""
    (?: [*†\#]\s? | E\d?\s(?=\d{1,3}\.) )?          # a mark: *4 is a key decision, E1 4. is exempt
    (?i:(?:(?:agenda\s+)?(?:item|eitem)|minute|min|cofnod|no|rhif)\b\.?\s*(?:(?:no|number|rhif)(?!\p{L})\.?\s*)?)?
    (?!\p{L}\p{Ll}{2,}+\s\p{L})                     # a quick test for ordinary words
    (?![012]?\d[.:][0-5][05]\s?[-–—]\s?[012]?\d[.:][0-5][05](?![.\d]\d))      # not the times "18.30 – 20.00"
    (?: (?P<open>[(\[]) \s* )?
    (?P<value>
        (?:
            (?!(?:PART|NOTE|TABLE|PAGE|STAGE|PHASE|AREA|RULE|PLOT|UNIT|ANNEX)\b)
            \p{Lu}[\p{Lu}&]{0,5}\.?(?:[ ]-?)?       # PAR 14, C.12, O&S7
          | \p{Lu}\p{L}{0,5}[./\-]                  # Cab/12
        )?
        (?:\p{Lu}[\p{L}&]{0,11}+(?:/|(?<!\p{Ll})[.\-])){0,3}        # BC/PL/12, Council/Min/12, PLANNING-12
        (?:(?<=\p{Lu}[ ]?)\([\p{Lu}\d/\-]{1,7}\)[./\-]?)?           # HB(5)1, CAB(19-20)4
        \d{1,5}
        (?:
            (?:[ ]?\.|[/\-])\d{1,5}                 # 71.2.1, 24/25-118
          | [./\-]?\p{Lu}{1,5}[./\-]?\d{1,5}        # 23/CAB/12, 24PL7
          | [ ]?\(\d{1,4}(?:[/\-]\d{2,4})?\)        # 45(2023/24)
        ){0,4}
        (?:
            /\p{Lu}\p{L}{0,7}                       # 23/89/Plan
          | \.?\p{Ll} | \p{Lu}{1,3}                 # 5a, 12C
          | [ ]?\((?:\p{Ll}|[ivx]{2,4})\)           # 6(c), 6(ii)
          | \.[ivx]{2,4}                            # 6.ii
          | [ ]?[.)][ ]?\(\p{Ll}\)(?=\.?$)          # 6. (c), with no title after it
        )??
      | (?P<roman> [IVXL]{1,7} | (?:i|[ivxl]{2,7}|[IVX]{1,5}[AB])(?=\s*[.)]) )      # XIV, iv., IIA.
      | (?P<letter> \p{L} | (?P<twice>[a-z])(?P=twice) ) (?=[.):]|\s*[-–—|)])       # B., (a), aa)
    )
    (?(open)\s*[)\]])(?:\s?[*†\#])?
    (?:
        (?P<stop>[.:)])? [`¬´]{1,3} (?P<stop>[.:)])? (?:\s+|$|(?=\p{Lu}))                 # 21` Title, a slip for Tab
      | \s?(?P<stop>[.:)]){1,3}(?:\s*[-–—])?(?:\s+(?!\(\p{Ll}\)\.?$)|$|(?=\p{Lu}\p{L}))   # 21 : Title, 21.Title
      | \s*[-–—](?:\s+|$) | \s*\|\s*(?=\S)                                                # 21 - Title, 21 | Title
      | ,\s+(?=\p{Lu}) | (?<=[./\-]\d{1,5})(?=\p{Lu}\p{L}{2}|To\s)                        # 21, Title; 24/21Title
      | \s+(?!\((?:\p{Ll}|[ivx]{2,4})\)) | $
    )
    """,
    regex.VERBOSE,
)
