"""Finds the early exits before patterns in the source, and switches them off.

A shortcut is a cheap test that every match of a slow pattern passes. It must only save time, but it can drift: a word
is added to the pattern and not to the test. Shortcuts are found by their form, so a new one needs no registration:

    "@" in text and _EMAIL.search(text)                         a test for substrings, before a pattern
    _LABEL.match(text) if contains_any(text, _STEMS) else None
    if not contains_any(text, _STEMS): return None              in a function that goes on to use a pattern
    def may_have_time(text) -> bool                             with "cheap test" or "quick test" in its docstring

A test that has such a form, but is meant to change the result, is listed in `RULES`.
"""

import ast
import functools
import gc
import importlib
import re
from contextlib import contextmanager
from pathlib import Path
from types import CodeType, FunctionType

import agendaparse

SOURCE = Path(agendaparse.__file__).parent
PACKAGES = ("readers", "layout", "split", "grammar", "extractors", "pipeline")
PATTERN_METHODS = {"match", "fullmatch", "search", "finditer", "findall", "sub", "split"}
STEMS_NAME = re.compile(r"(STEMS|HINTS|INITIALS)\b")
CHEAP_FUNCTION = re.compile(r"(cheap|quick) test")
CHEAP_PATTERNS = {"MAY_CONCLUDE", "_MAY_BE_CHANGED", "_THREE_DIGITS"}
RULES = {
    "extractors.minutes.attendance.list_lines._parts_of",  # only a line with an e-mail address loses its contacts
    "grammar.applications.subjects.split_description",  # a site without an address needs a place after its comma
    "grammar.debates.motion_lines.parse_motion_line",  # a name alone is not a line of a motion
    "grammar.debates.roll_calls.find_introduced_side",  # speakers are "against" too, so it must speak of voting
    "grammar.debates.votes._score",  # a lower first number is a score only if the motion may be lost
    "grammar.meetings.agenda_rows.find_pages_in_row",  # before other words, "P1" is a code and not a page
    "grammar.meetings.bodies.may_name_body",  # also a feature of a line in its own right
    "grammar.names.attendees._with_post_apart",  # a dash already separates the post
    "grammar.names.job_titles.separate_post",  # so does a tab
    "grammar.names.posts.split_name_and_post",  # the first separator that is printed is used
    "grammar.names.segments._apply_post_or_note",  # a council, unlike another organisation, can be a post
    "grammar.numbers.pages.is_blank_notice",  # punctuation alone is not a notice
    "grammar.reports.labels._may_start_with_label",  # built from the labels themselves; rejects a leading dash
    "grammar.tables.status.arrow_described",  # "up" is a direction only beside "arrow"
    "pipeline.checks.completeness.motions._voter_lists",  # only a label or a verb of voting makes names voters
}


def is_pattern_call(node):
    """`_LABEL.match(text)`"""
    if not (isinstance(node, ast.Call) and isinstance(node.func, ast.Attribute)):
        return False
    return node.func.attr in PATTERN_METHODS and ast.unparse(node.func.value).partition("[")[0].isupper()


def is_negated(node):
    """After `"|" in line and not _NOT_A_ROW.match(line)`, the substring is the rule and the pattern its exception."""
    return isinstance(node, ast.UnaryOp) and isinstance(node.op, ast.Not)


def uses_pattern(nodes):
    return any(is_pattern_call(inner) for node in nodes for inner in ast.walk(node))


def is_substring_test(node):
    """`":" in text`, `":" not in text` or `contains_any(text, words)`"""
    match node:
        case ast.Compare(left=ast.Constant(value=str(substring)), ops=[ast.In() | ast.NotIn()]):
            return substring != " "  # which counts words
        case ast.Call(func=ast.Name(id="contains_any")):
            return True
        case ast.Call(func=ast.Attribute(attr="startswith"), args=[ast.Name(id=name)]):
            return STEMS_NAME.search(name) is not None
    return False


def substring_tests(condition, outcome):
    """The tests in a condition that move it towards `outcome` when they find their substring."""
    match condition:
        case ast.BoolOp(values=values):
            return [test for value in values for test in substring_tests(value, outcome)]
        case ast.UnaryOp(op=ast.Not(), operand=operand):
            return substring_tests(operand, not outcome)
    return [condition] if is_substring_test(condition) and value_if_found(condition) == outcome else []


def value_if_found(test):
    return not (isinstance(test, ast.Compare) and isinstance(test.ops[0], ast.NotIn))


def shortcuts_at(node, function):
    """The cheap tests with which a node of a function avoids a pattern."""
    match node:
        case ast.BoolOp(op=ast.And(), values=values):
            wanted = [value for value in values if not is_negated(value)]
            before_pattern = [value for at, value in enumerate(wanted) if uses_pattern(wanted[at + 1 :])]
            return [test for value in before_pattern for test in substring_tests(value, True)]
        case ast.If(test=test, body=[ast.Return() | ast.Continue()]) if exits := substring_tests(test, False):
            rest = [statement for statement in function.body if statement.end_lineno > node.end_lineno]
            return exits if uses_pattern(rest) or "contains_any" in ast.unparse(test) else []
        case ast.IfExp(orelse=orelse) if uses_pattern([orelse]):
            return []  # a choice between two patterns
        case ast.IfExp(test=test, body=body) | ast.If(test=test, body=[body, *_], orelse=[]) if uses_pattern([body]):
            return [] if uses_pattern([test]) else substring_tests(test, True)
        case ast.IfExp(test=test, orelse=ast.Tuple(elts=[])) if "contains_any" in ast.unparse(test):
            return substring_tests(test, True)
        case ast.comprehension(ifs=[test]) if STEMS_NAME.search(ast.unparse(test)):
            return substring_tests(test, True)
        case ast.Assign(targets=[ast.Name(id=name)], value=value) if name.startswith("may_"):
            return substring_tests(value, True) if uses_pattern([function]) else []
        case ast.Call() if is_pattern_call(node) and ast.unparse(node.func.value) in CHEAP_PATTERNS:
            return [node]
    return []


def is_cheap_function(function):
    returns_bool = function.returns is not None and ast.unparse(function.returns) == "bool"
    is_documented = CHEAP_FUNCTION.search(ast.get_docstring(function) or "") is not None
    return returns_bool and is_documented and function.name != "contains_any"


class WithoutShortcuts(ast.NodeTransformer):
    """Rewrites a module so that each of its cheap tests passes."""

    def __init__(self, module):
        self.module = module
        self.tests = set()
        self.changed = set()

    def visit_FunctionDef(self, function):
        if f"{self.module}.{function.name}" in RULES:
            return function
        if is_cheap_function(function):
            function.body.insert(1, ast.Return(ast.Constant(True)))
            self.changed.add(function.name)
        elif tests := [test for node in ast.walk(function) for test in shortcuts_at(node, function)]:
            self.tests.update(tests)
            self.changed.add(function.name)
        return self.generic_visit(function)

    def visit(self, node):
        if node not in self.tests:
            return super().visit(node)
        # The test stays in the code, so that the function keeps its variables.
        if value_if_found(node):
            return ast.BoolOp(ast.Or(), [node, ast.Constant(True)])
        return ast.BoolOp(ast.And(), [node, ast.Constant(False)])


def code_in(code):
    for constant in code.co_consts:
        if isinstance(constant, CodeType):
            yield constant
            yield from code_in(constant)


def identity(code):
    return code.co_filename, code.co_qualname, code.co_firstlineno


@functools.cache
def slow_code():
    """Map each function that has a shortcut to its code without it."""
    rewritten = {}
    for path in sorted(path for package in PACKAGES for path in (SOURCE / package).rglob("*.py")):
        module = ".".join(path.relative_to(SOURCE).with_suffix("").parts).removesuffix(".__init__")
        rewriter = WithoutShortcuts(module)
        tree = rewriter.visit(ast.parse(path.read_text("utf8")))
        if rewriter.changed:
            importlib.import_module(f"agendaparse.{module}")
            compiled = compile(ast.fix_missing_locations(tree), str(path), "exec")
            rewritten |= {identity(code): code for code in code_in(compiled) if code.co_name in rewriter.changed}
    gc.unfreeze()  # the test run freezes what it has imported, which hides it from `get_objects`
    functions = {identity(value.__code__): value for value in gc.get_objects() if type(value) is FunctionType}
    return {functions[key]: code for key, code in rewritten.items() if key in functions}


@contextmanager
def switched_off():
    """Run the parser without any of its shortcuts."""
    fast_code = {function: function.__code__ for function in slow_code()}
    try:
        install(slow_code())
        yield
    finally:
        install(fast_code)


def install(code_by_function):
    for function, code in code_by_function.items():
        function.__code__ = code
    agendaparse.clear_caches()
