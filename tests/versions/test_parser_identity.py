"""The parser version changes whenever the output does, so that `batch` parses stored files again."""

from agendaparse.batch.versions import is_older
from agendaparse.version import PARSER_VERSION
from tests.versions.identity import output_digest, recorded


def test_the_output_is_that_recorded_for_this_parser_version():
    assert output_digest() == recorded().get(PARSER_VERSION), (
        "the output changed: raise PARSER_REVISION in version.py and run `python -m tests.versions.identity`"
    )


def test_results_of_earlier_releases_are_parsed_again():
    assert is_older("0.1.0", PARSER_VERSION)
    assert is_older("0.1.0+ocr", PARSER_VERSION)
