"""The worked examples at the start of the package and of its five main extractors."""

import doctest
from importlib import import_module

EXTRACTORS = ("membership", "agenda", "minutes", "reports", "rag_tables")


def assert_example_works(module):
    results = doctest.testmod(import_module(module), verbose=False)
    assert results.attempted, f"{module} has no example"
    assert not results.failed, f"the example of {module} is wrong: see the captured output"


def test_the_example_of_the_package():
    assert_example_works("agendaparse")


def test_the_example_of_each_extractor():
    for extractor in EXTRACTORS:  # one test, because `make test` runs only the first case of a parametrised one
        assert_example_works(f"agendaparse.extractors.{extractor}")
