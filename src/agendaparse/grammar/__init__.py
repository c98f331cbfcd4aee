"""Pure functions on text, and the English and Welsh vocabularies that they use.

Each module parses one kind of phrase, such as dates, names, labels or page ranges. It returns plain values, or small
frozen dataclasses with the span that matched. Nothing here knows about pages or file formats.
"""
