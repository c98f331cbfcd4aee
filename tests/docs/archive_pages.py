"""The pages of the manual whose examples need an archive."""

# Run by tests/batch/test_docs.py in this order, because later pages query the archive that earlier ones build.
NEED_AN_ARCHIVE = (
    "getting-started.md", "archives.md", "queries.md", "search.md", "export.md", "archive-linking.md",
)  # fmt: skip
