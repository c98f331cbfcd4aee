"""The style sheet of the notebook views.

It uses the host's font and text colour, and translucent tints, so a dark theme needs no rules of its own.
"""

import re

# A container takes no width from its content, so it states one for a parent that does, such as an item of a flex row.
# The grid lets it shrink below that. Some class names, such as `outline` and `prose`, would get marimo's own styles.
_TEXT = """
& > * { container-type: inline-size; contain-intrinsic-inline-size: 52em; }
& { display: grid; grid-template-columns: minmax(0, 1fr); width: 100%; overflow-x: auto; overflow-wrap: break-word;
  line-height: 1.45; --rule: rgba(128,128,128,.3);
  --faint: color-mix(in srgb, currentColor 70%, transparent); --indent: 2em; }
& :is(p, h4, summary, .heading, .facts, .printed, .entry, .vote) { max-width: 52em; box-sizing: border-box; }
& p { margin: .35em 0; white-space: pre-wrap; text-align: left; }
& b, & .strong { font-weight: 600; }
& .faint, & dt, & th, & .clause-label { color: var(--faint); font-weight: normal; }
& .faint { font-size: .92em; }
& .flagged, & details.warnings { border-left: 4px solid #f2a900; padding-left: .6em; }
& .badge { width: fit-content; padding: .05em .5em; border-radius: .3em; font-size: .88em; font-weight: 600;
  background: rgba(66,133,244,.18); }
& .unstyled { display: none; }
& code { font-size: .92em; background: none; color: inherit; padding: 0; white-space: pre-wrap; }
& .heading { margin: .2em 0 .7em; }
& .heading h3 { font: 600 1.4em/1.25 Georgia, "Times New Roman", serif; margin: .1em 0 .2em !important; }
& h4 { font-size: 1em; font-weight: 600; line-height: inherit; margin: 1.2em 0 .4em !important;
  padding-bottom: .15em; border-bottom: 1px solid var(--rule); }
& summary { cursor: pointer; display: block; position: relative; margin: .25em 0; padding-left: 1.1em;
  color: inherit; }
& summary::-webkit-details-marker { display: none; }
& summary::before, & .opener::before { content: ""; position: absolute; left: .1em; top: .4em; width: .5em;
  height: .62em; background: currentColor; clip-path: polygon(0 0, 100% 50%, 0 100%); }
& [open] > summary::before, & [open] > summary .opener::before { transform: rotate(90deg); }
& summary:has(> .aside) { display: flex; flex-wrap: wrap; justify-content: space-between; align-items: baseline;
  gap: 0 1em; }
& .entry-title > .aside { white-space: nowrap; }
& details { margin: 0; }
& details:not(.rest, .full-text, .routine) > :not(summary) { margin-left: 1.1em; }
& details[open] > :last-child { margin-bottom: .6em; }
& details > .heading h3 { display: none; }
& .facts { display: grid; gap: .2em 1.2em; grid-template-columns: fit-content(35%) minmax(0, 1fr); margin: .35em 0; }
& .facts > dl { display: contents; }
& dt, & dd { float: none; width: auto; margin: 0; padding: 0; }
"""

_OUTLINES = """
& blockquote { margin: .45em 0; padding: 0; border: 0; color: inherit; background: none; font-size: inherit; }
& .printed.decided, & .printed.proposed { border-left: 2px solid; padding: .05em 0 .05em .8em; }
& .printed.proposed { border-left-style: dashed; margin-block: .7em; }
& .printed div { margin-top: .2em; margin-bottom: .2em; }
& .printed div:not(.clause) + div:not(.clause) { margin-top: .4em; }
& .cue { font-size: .88em; margin-right: .2em; }
& .clause { padding-left: var(--indent); }
& .clause-label { float: left; box-sizing: border-box; min-width: var(--indent); padding-right: .4em;
  margin-left: calc(-1 * var(--indent)); }
& .paragraphs { --indent: 2.5em; }
& .paragraphs p { white-space: normal; }
& .printed .depth1 { margin-left: var(--indent); }
& .printed .depth2 { margin-left: calc(2 * var(--indent)); }
& .printed .depth3 { margin-left: calc(3 * var(--indent)); }
& .printed .depth4 { margin-left: calc(4 * var(--indent)); }
& .rest > summary, & :is(div.entry, .nested, .ruled > dd) > details:not(.voters, .full-text) > summary {
  color: var(--faint); font-size: .92em; }
"""

_ENTRIES = """
& .entry { margin: .55em 0; }
& div.entry:has(> .vote, > .voters > .vote), & .nested:has(.vote) { margin-bottom: .8em; }
& .entry p { margin: .15em 0; }
& .entry-title { display: flex; justify-content: space-between; align-items: baseline; gap: 0 1em; margin: 0; }
& .entry-title > :first-child { min-width: 0; }
& .entry-title:has(.result) { flex-wrap: wrap; column-gap: .5em; }
& .entry-title > .result { margin-left: auto; }
& .entry-title > .wording { flex-basis: 100%; margin-top: .15em; }
& .gutter { display: grid; width: auto; grid-template-columns: calc(var(--gutter) + 1em) minmax(0, 1fr); }
& .gutter > dt { padding-right: .5em; }
& .ruled { margin: 0; padding: .45em 0; border-top: 1px solid var(--rule); }
& .ruled + :not(.ruled, .routine) { margin-top: 0; padding-top: .4em; border-top: 1px solid var(--rule);
  max-width: 52em; }
& div.ruled > :not(:first-child) { margin-left: 1.2em; }
& :is(div.ruled, .ruled > dd) > :last-child { margin-bottom: .1em; }
& .entry.leaf { margin-block: .25em; padding-left: 1.1em; }
& h4 + .ruled { border-top: 0; padding-top: 0; }
& .gutter.member { grid-template-columns: 6.8em minmax(0, 1fr); margin: .35em 0; }
& .member > dt { color: inherit; font-weight: 600; }
& .entry:target { background: rgba(242,169,0,.14); }
& .nested { margin-left: .4em; padding-left: 1.1em; border-left: 1px solid var(--rule); }
& .entry:is(.stop, .decided) { margin: 0; }
& .entry:is(.stop, .decided) > dd { position: relative; padding: 0 0 1em 1.1em; border-left: 1px solid var(--rule); }
& .entry:is(.stop, .decided) > dd::before { content: ""; position: absolute; left: -5px; top: .4em; width: 9px;
  height: 9px; box-sizing: border-box; border: 1.5px solid; border-radius: 50%; }
& .entry.decided > dd::before { background: currentColor; }
& details:is(.voters, .full-text) > summary { padding: 0; }
& details:is(.voters, .full-text) > summary::before { display: none; }
& .opener { position: relative; padding-left: 1em; white-space: nowrap; }
& details.full-text > summary { flex-wrap: nowrap; }
& .routine { border-top: 1px solid var(--rule); max-width: 52em; }
& .routine > summary { margin: .45em 0; color: var(--faint); font-size: .92em; }
& .routine[open] > summary > .titles, & .routine:not([open]) > summary > .count { display: none; }
& details.routine[open] > :last-child { margin-bottom: 0; }
& details.full-text > div { margin-top: .3em; padding: .1em .7em; background: rgba(128,128,128,.08); }
"""

# A bar is solid for, hatched against and hollow for abstentions, so that it needs no colour.
_TALLIES = """
& .vote { margin: .25em 0; }
& .result { display: inline-flex; flex-wrap: wrap; align-items: center; gap: 0 .45em; }
& .chip { font-size: .88em; padding: 0 .4em; border-radius: .3em; background: rgba(128,128,128,.16); }
& .chip.carried { background: rgba(42,148,133,.22); }
& .chip.carried::before { content: "✓ "; }
& .chip.lost { background: rgba(207,106,50,.22); }
& .chip.lost::before { content: "✕ "; }
& .bar { display: inline-flex; gap: 1px; width: 3.5em; height: .6em; flex: none; }
& .bar .ayes { background: #2a9485; }
& .bar .noes { background: repeating-linear-gradient(135deg, #cf6a32 0 2px, transparent 2px 3.5px); }
& .bar .abstentions { box-shadow: inset 0 0 0 1px #888; }
"""

# Notebooks right-align table cells with rules that only `!important` overrides.
_TABLES = """
& table { border-collapse: collapse; table-layout: auto; margin: .3em 0 .8em; font-size: 13px; color: inherit; }
& tr { border-bottom: 1px solid var(--rule); background: none !important; }
& thead { border: 0; }
& th, & td { text-align: left !important; vertical-align: top; line-height: 1.4; padding: .25em 1em .25em .4em;
  white-space: normal; max-width: 46em; }
& .short { white-space: nowrap; }
& .group th { font-weight: 600; color: inherit; }
& .long-text { min-width: min(14em, 16cqi); overflow-wrap: anywhere; }
& .status { padding: 0 .5em; margin-right: .3em; border-radius: .3em; white-space: nowrap; }
& .calendar :is(th, td):not(:first-child) { text-align: center !important; padding: .25em .5em; min-width: 0; }
& .scrolls { overflow-x: auto; }
& .as-printed :is(th, td) { padding: .25em .5em; white-space: normal; }
& .as-printed th { vertical-align: bottom; }
& .as-printed .figure { text-align: right !important; font-variant-numeric: tabular-nums; }
& .as-printed td.figure { white-space: nowrap; }
& .total { font-weight: 700; border-top: 1.5px solid; }
"""

# In a narrow pane, the cells of a wide table flow onto several lines, each after the name of its column.
_NARROW = """
@container (max-width: 640px) {
  & :is(.wide, .entry table:has(.status)) tr { display: flex; flex-wrap: wrap; }
  & .wide .names, & .wide td:empty { display: none; }
  & :is(.wide, .entry table:has(.status)) .long-text { order: 1; flex-basis: 100%; }
  & .wide td[data-name]::before { content: attr(data-name) ": "; opacity: .65; }
}
@container (max-width: 400px) {
  & .facts, & .gutter:not(.ruled) { display: block; }
  & .entry:is(.stop, .decided) > dd { margin-left: 5px; }
  & .printed { --indent: 1.8em; }
  & details:not(.rest, .full-text, .routine) > :is(.ruled, .routine) { margin-left: 0; }
  & .ruled .entry-title, & details.full-text > summary { flex-wrap: wrap; }
}
"""

STYLE = re.sub(r"\s+", " ", _TEXT + _OUTLINES + _ENTRIES + _TALLIES + _TABLES + _NARROW).replace("&", "div.agendaparse")
