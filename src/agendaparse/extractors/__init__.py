"""One extractor for each part of a pack. Papers go in, and the public models come out.

Each folder works in two steps. Its `label` module finds the structure of a paper from its words and styles. Its
`records` builds models from that structure, and reads no styles. `pipeline.label` and `pipeline.extract` call them.

The five main extractors (`membership`, `agenda`, `minutes`, `reports` and `rag_tables`) export these steps under
parallel names, such as `label_agenda` and `build_agenda`. The docstring of each has an example, and lists its modules.

All use `common`. Otherwise `meeting` uses `agenda` and `membership`, `minutes` uses `meeting` and `applications`, and
`agenda` and `reports` use `applications`. Nothing is imported here, because most papers need only some extractors.
"""
