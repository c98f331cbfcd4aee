"""The JSON Schema of a parsed pack, made from the models."""

import json
from typing import Any

from agendaparse.models import AgendaPack


def json_schema() -> dict[str, Any]:
    """Describe the JSON that `agendaparse parse` prints.

    Every field is listed as required because the library always writes all of them, null and empty ones too.
    Unknown fields are allowed, because a later version may add some.

    Returns:
        The schema (JSON Schema 2020-12) as plain data.
    """
    schema = AgendaPack.model_json_schema(mode="serialization")
    return {"$schema": "https://json-schema.org/draft/2020-12/schema", **schema}


def schema_text() -> str:
    """Return the schema as indented JSON text."""
    return json.dumps(json_schema(), indent=2, ensure_ascii=False) + "\n"
