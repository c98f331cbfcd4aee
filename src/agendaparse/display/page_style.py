"""The style sheet that a saved page adds to that of the notebook views."""

_PAGE = """
html { color-scheme: light dark; -webkit-text-size-adjust: 100%; }
body { font: 16px system-ui, sans-serif; max-width: 52em; margin: 0 auto; padding: 1em; }
& table { font-size: .88em !important; }
& .rest > summary, & .paper-only { display: none !important; }
& details:has(> .scrolls .as-printed) { margin-block: .8em; }
& details:has(> .scrolls .as-printed) > summary { font-size: .88em; max-width: calc(52em / .88); }
& details[open]:has(> .paragraphs, > details > .paragraphs) { margin-top: .8em; }
"""

# The box in `.scrolls` is wider than `100cqi` only if its table overflows. Only then has the hint above it a height.
_SCREEN = """
@media screen {
  & .scrolls { container-type: inline-size; }
  & .scrolls > div { width: min-content; min-width: 100%; }
  & .scrolls > div::before { content: "Scroll sideways for more columns →"; display: block; position: sticky; left: 0;
    width: 100cqi; height: 0; padding-bottom: clamp(0px, (100% - 100cqi - 1px) * 999, 1.5em); overflow: hidden;
    font-size: .8em; text-align: right; color: var(--faint); }
  & .labels1 table:not(.wide) tr:not(.group) > :first-child, & .labels2 table:not(.wide) tr > :nth-child(2) {
    position: sticky; left: 0; background: Canvas; box-shadow: inset -1px 0 var(--rule); }
  & .as-printed .long-text { min-width: min(15em, 58cqi); }
  & .labels1 .as-printed .long-text:first-child, & .labels2 .as-printed .long-text:nth-child(2) {
    min-width: min(15em, 38cqi); }
  body:has(.as-printed td:nth-child(8)) { max-width: 74em; }
}
@media screen and (max-width: 480px) {
  body { font-size: 15px; padding: .7em; }
  & details[open]:has(> .paragraphs, > details > .paragraphs, > .scrolls) > * { margin-left: 0 !important; }
}
"""

# Paper cannot be unfolded, so it has a fold open or not at all. A browser that cannot open one says so.
# A browser would shrink the whole page to fit its widest table, so each table has the type that fits it.
# One that would be too small to read is printed in parts: see `wide_tables`.
_PAPER = """
@page { size: A4; margin: 18mm 16mm; }
@media print {
  html { color-scheme: light; }
  body { font-size: 10pt; max-width: none; padding: 0; print-color-adjust: exact; }
  & { display: block !important; overflow: visible !important; }
  & > * { container-type: normal !important; }
  details::details-content { content-visibility: visible; }
  @supports not selector(::details-content) {
    details:not([open]) > summary::after { content: " (folded, so not printed)"; }
  }
  & :is(.screen-only, .routine > summary, .opener, .opener + span) { display: none !important; }
  & .paper-only { display: block !important; margin-top: 1.5em !important; }
  & details:not([open]):has(> .heading) > summary { font-weight: 600; }
  & .routine { border: 0 !important; }
  & .scrolls { overflow: visible !important; }
  & .scrolls table { font-size: min(.88em, 250mm / var(--chars)) !important; }
  & .scrolls :is(th, td) { padding-inline: .4em !important; }
  & .scrolls thead { font-size: .8em; }
  & .scrolls .long-text { min-width: 9em !important; }
  summary::before { visibility: hidden; }
  tr, .clause, .entry-title, .heading { break-inside: avoid; }
  h4, summary, .heading, thead, .badge, p:has(+ .scrolls), .printed > :not(.clause):has(+ .clause),
  :is(.entry, .entry > dd) > :first-child:not(dt, :last-child) { break-after: avoid; }
}
"""

PAGE_STYLE = (_PAGE + _SCREEN + _PAPER).replace("&", "div.agendaparse")
