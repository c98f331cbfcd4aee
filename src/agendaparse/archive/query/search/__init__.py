"""Full-text search.

`tokens` analyses words, and `terms` a query. `index` stores the words of each text. `in_archive` and `in_pack` supply
the `scope`, in which `ranking` chooses the matches and near matches. `hit_fields` fills each of the `hits`
when it is read, and `snippets` finds the words in it.

`pack_figures` and `archive_figures` find figures by their words, in the order of `figure_ranking`. For an archive,
`figure_index` keeps them in the index.
"""

from agendaparse.archive.query.search.hits import Hit, ItemHits, SearchResults

__all__ = ["Hit", "ItemHits", "SearchResults"]  # the API reference gives them this path
