"""Show the descriptions of a model's fields in its docstring, and only once in its JSON Schema."""

import inspect
from typing import Any, Final

from pydantic import BaseModel

_HEADING: Final = "\n\nAttributes:\n"


def docstring_with_fields(model: type[BaseModel]) -> str | None:
    """The docstring of a model, followed by its fields' descriptions, because `help` does not show pydantic's."""
    lines = [f"    {name}: {field.description}" for name, field in model.model_fields.items() if field.description]
    if not model.__doc__ or not lines:
        return model.__doc__
    return inspect.cleandoc(model.__doc__) + _HEADING + "\n".join(lines)


def remove_fields_from_description(schema: dict[str, Any]) -> None:
    """Take the list out of a model's JSON Schema, which describes each field in its own place."""
    if "description" in schema:
        schema["description"] = schema["description"].partition(_HEADING)[0]
