"""Write a known limit of the parser as a row of a table of cases."""

import pytest


def known_limit(*values: object, reason: str):
    """A row for `parametrize` that states the right result, which the parser does not give yet.

    The row must fail on an assertion. It fails the run if it raises another error, or if it starts to pass: then make
    it an ordinary row. `pytest -m xfail -rx` lists the reasons.
    """
    return pytest.param(*values, marks=pytest.mark.xfail(reason=reason, strict=True, raises=AssertionError), id="limit")
