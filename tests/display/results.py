"""Find every result that has a saved page."""

from dataclasses import fields, is_dataclass

from agendaparse.errors import UsageError
from agendaparse.models.displayed import Displayed

CALLS = ("decisions", "actions", "attendance_by_status", "chunks", "figures")


def results_from(roots):
    """Everything with `to_html` that can be reached from some results."""
    roots = list(roots)
    found = {}
    while roots:
        value = roots.pop()
        if isinstance(value, Displayed) and id(value) not in found:
            found[id(value)] = value
            roots += parts_of(value)
        elif type(value) in (tuple, list):
            roots += value
    return list(found.values())


def parts_of(result):
    kind = type(result)
    if kind.__name__ in ("Archive", "Tables", "TableReader"):
        return [result.tables] if kind.__name__ == "Archive" else []
    names = [
        *getattr(kind, "model_fields", ()),
        *(field.name for field in (fields(kind) if is_dataclass(kind) else ())),
    ]
    names += [name for name in dir(kind) if name[0] != "_" and "property" in type(vars_of(kind, name)).__name__]
    parts = [getattr(result, name, None) for name in names if not name.startswith("model_") and name != "where"]
    parts += [getattr(result, name)() for name in CALLS if callable(vars_of(kind, name))]
    return [*parts, *(result if isinstance(result, tuple | list) else ())]


def vars_of(kind, name):
    return next((vars(base)[name] for base in kind.__mro__ if name in vars(base)), None)


def page_of(result):
    """Its page in lower case, or None if it refuses in the right words."""
    try:
        return result.to_html().lower()
    except UsageError as error:
        if "with_exempt=True" not in error.remedy:
            raise
        return None
