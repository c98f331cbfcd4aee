// Helpers for the front sheets in this folder. `borders=yes` draws the lines of every layout table.
#let rule = if sys.inputs.at("borders", default: "no") == "yes" { 0.5pt } else { none }
#let sheet(title: none, body) = {
  set document(title: title)
  set page(paper: "a4", margin: 2.2cm)
  set text(size: 11pt, lang: "en", hyphenate: false)
  set par(spacing: 1.3em, leading: 0.5em)
  set smartquote(enabled: false)
  place(top + right, dy: -1.5cm, text(16pt)[Public Document Pack])
  body
}
#let cells(columns, ..content) = table(columns: columns, stroke: rule, inset: 5pt, ..content)
#let big(body) = text(18pt, strong(body))
#let mid(body) = align(center, body)
// One small table for each item, with the pages after the title.
#let item(number, title, pages: none, ..text) = block(spacing: 6pt, cells((1.4cm, 1fr),
  strong(number), [#strong(title) #if pages != none [(#pages)]], ..text.pos().map(one => ([], one)).flatten()))
#let interests = [
  #mid[*DECLARING INTERESTS: GUIDANCE FOR MEMBERS*]
  You have a disclosable pecuniary interest in business that concerns any of the following:
  + Employment or trade carried on for profit
  + Sponsorship
  + Contracts with the Council
  + Land in the area
  + Licences
  + Corporate tenancies
  + Securities

  Ask the Monitoring Officer before the meeting if you are unsure.
]
#let visitors = [
  #big[Information for the public]

  *Attending meetings* \ Seats in the gallery are limited and cannot be booked.

  *Questions* \ Send questions to the committee officer by noon on Friday 1 March 2030.

  *Filming* \ You may film the open part of any meeting of the Council.

  *Emergency procedure* \ If the fire alarm sounds, leave by the nearest exit.
]
