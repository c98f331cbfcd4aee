"""A misspelt feature would break a rule that few papers reach, or silently switch it off."""

import ast
from functools import cache

import pytest

from agendaparse.grammar.paper_lines import Feature, Labelled
from agendaparse.grammar.paper_marks import Mark
from agendaparse.split.signals import Signal
from agendaparse.split.starts import Veto
from tests.support.source_files import PACKAGE


@cache
def nodes_in_split(kind):
    trees = (ast.parse(path.read_bytes()) for path in PACKAGE.glob("split/**/*.py"))
    return [node for tree in trees for node in ast.walk(tree) if isinstance(node, kind)]


@pytest.mark.parametrize("enum", [Feature, Labelled, Mark, Signal, Veto])
def test_every_member_that_a_rule_names_exists(enum):
    named = {node.attr for node in nodes_in_split(ast.Attribute) if getattr(node.value, "id", None) == enum.__name__}
    assert named
    assert named - set(enum.__members__) == set()


def test_no_rule_looks_for_a_feature_by_a_string():
    comparisons = [ast.unparse(node) for node in nodes_in_split(ast.Compare) if isinstance(node.left, ast.Constant)]
    assert [code for code in comparisons if "features" in code] == []
