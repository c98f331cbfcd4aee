"""Merge the results for a pack that was published as several files.

Each file is parsed on its own and only the results are merged, so no extractor needs to know about files.
"""
