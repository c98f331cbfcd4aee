"""Planning and licensing applications.

A labelled minute item or report goes in, and `Application` models come out of `records`. Start at `minutes`, for
which `entries` cuts a list and `drafts` reads each entry, or at `reports`, for which `opening` reads the details.
`agendas` reads an agenda item with the rules for minutes.
"""
