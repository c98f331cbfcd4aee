"""Make a paper from a few lines, to try one extractor on it. The extractors' docstrings use this."""

from agendaparse.pipeline.layout import lay_out_pack
from agendaparse.pipeline.split import split_pack
from agendaparse.readers import read
from agendaparse.split import Paper


def paper_of(markdown: str) -> Paper:
    """Run the stages before labelling on some Markdown or plain text, and return its first paper."""
    layout = lay_out_pack(read(markdown.encode(), form="markdown"))
    return split_pack(layout).papers[0]
