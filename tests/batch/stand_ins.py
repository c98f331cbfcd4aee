"""Run a batch with another parser or version than the package's own."""

from unittest.mock import patch

from agendaparse import batch


def run_batch(*arguments, parser=batch.PARSER, version=batch.PARSER_VERSION, **options):
    """Call `agendaparse.run_batch`. `parser` is the "module:name" of a function like `parse`."""
    with patch.multiple(batch, PARSER=parser, PARSER_VERSION=version):
        return batch.run_batch(*arguments, **options)
