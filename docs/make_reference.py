"""Fills the generated parts of the manual from the source: `python docs/make_reference.py`.

A generated part starts with one of these comments, and ends with `<!-- end -->`:

    <!-- generated: fields Member Person -->    the fields, properties and methods of some models
    <!-- generated: tree -->                    how the models nest, with links to their fields
    <!-- generated: options -->                 the keyword arguments of `parse`
    <!-- generated: commands -->                every command, with its examples and options
    <!-- generated: frames -->                  the columns of each brief frame
"""

import inspect
import re
import textwrap
import types
from collections import Counter
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from pathlib import Path
from typing import Annotated, Any, Literal, Union, get_args, get_origin

import typer
from pydantic import BaseModel

import agendaparse
from agendaparse import models
from agendaparse.cli import app
from agendaparse.models.lists import field_types
from agendaparse.tabular.definitions.schema import TABLES

GENERATED = re.compile(r"(<!-- generated: (\w+)(.*?) -->\n).*?(<!-- end -->)", re.DOTALL)
NOTES = re.compile(r"\[((?:default: |env var: |x>=|required)[^]]*)\]")  # Markdown takes two in a row for a link
MIN_COMMANDS_SHARING = 3  # an option that this many commands have is described once


def table(header: Sequence[str], rows: Iterable[Sequence[str]]) -> str:
    """A Markdown table."""
    lines = []
    for row in [header, ["---"] * len(header), *rows]:
        lines.append("| " + " | ".join(" ".join(cell.split()) for cell in row) + " |")
    return "\n".join(lines)


def type_name(annotation: Any) -> str:
    """A type in words: `tuple[Person, ...]` gives "tuple of `Person`"."""
    origin = get_origin(annotation)
    arguments = get_args(annotation)
    if origin is Annotated:
        return type_name(arguments[0])
    if origin is Literal:
        return ", ".join(f'`"{value}"`' for value in arguments)
    if origin in (Union, types.UnionType):
        return " or ".join(map(type_name, arguments))
    if origin is tuple:
        return f"tuple of {type_name(arguments[0])}"
    if origin is Callable:
        return "function"
    if origin is Mapping:
        return f"dict of {type_name(arguments[1])}"
    return "`None`" if annotation is types.NoneType else f"`{annotation.__name__}`"


def summary(documented: object) -> str:
    """The first paragraph of a docstring."""
    return (inspect.getdoc(documented) or "").partition("\n\n")[0]


def entries(documented: object, heading: str) -> dict[str, str]:
    """The names under a heading of a docstring, such as "Args", with their texts."""
    section = (inspect.getdoc(documented) or "").partition(f"{heading}:\n")[2].partition("\n\n")[0]
    return dict(re.findall(r"(?m)^(\w+): (.*(?:\n .*)*)", textwrap.dedent(section)))


def meanings_of(model: type) -> dict[str, str]:
    """The description of each field of a pydantic model or a dataclass."""
    if issubclass(model, BaseModel):
        return {name: field.description or "" for name, field in model.model_fields.items()}
    return entries(model, "Attributes")


def member_rows(model: type) -> Iterator[tuple[str, str, str]]:
    """A row for each field of a model, and for each property and method that it defines itself."""
    for name, description in meanings_of(model).items():
        if name == "where":  # every record has it, so `fields` mentions it once
            continue
        meaning = re.sub(r",? or null\.$", ".", description)  # which the type says
        yield f"`{name}`", type_name(field_types(model)[name]), re.sub(r"\b[Nn]ull\b", "`None`", meaning)
    if model is agendaparse.ModelSettings:  # its properties serve the model reader
        return
    members = dict(vars(model))
    if model is models.AgendaPack:  # other models inherit these too, but they are listed once
        members |= {name: getattr(model, name) for name in ("to_markdown", "to_html")}
    for name, member in members.items():
        if name.startswith(("_", "model_")):
            continue
        if isinstance(member, property):
            yield f"`{name}`", "property", summary(member)
        elif inspect.isfunction(member):
            parameters = list(inspect.signature(member).parameters)[1:]
            yield f"`{name}({', '.join(parameters)})`", "", summary(member)


def fields(*names: str) -> str:
    """A heading and a table for each of some models."""
    parts = []
    if any("where" in field_types(getattr(agendaparse, name)) for name in names):
        parts.append("Records also have [`where`](parse.md#see-where-a-record-is-from), their place in the source.")
    for name in names:
        model = getattr(agendaparse, name)
        rows = [(f"{member} ({kind})" if kind else member, meaning) for member, kind, meaning in member_rows(model)]
        parts += [f"### {name}", summary(model), table(("name", "meaning"), rows)]
    return "\n\n".join(parts)


def model_in(annotation: Any) -> type[BaseModel] | None:
    """The model that a field holds, if any: `Person` for `tuple[Person, ...]`."""
    if isinstance(annotation, type) and issubclass(annotation, BaseModel):
        return annotation
    return next(filter(None, map(model_in, get_args(annotation))), None)


def model_links() -> dict[str, str]:
    """A link to the table of fields of each model, by name."""
    links = {}
    for page in Path(__file__).parent.glob("*.md"):
        for _, kind, names, _ in GENERATED.findall(page.read_text("utf8")):
            if kind == "fields":
                links |= {name: f"[{name}]({page.name}#{name.lower()})" for name in names.split()}
    return links


def branches(model: type[BaseModel], links: Mapping[str, str]) -> Iterator[str]:
    """The lines of a nested list of the models inside a model. Fields that hold the same model share a line."""
    fields_by_model: dict[type[BaseModel], list[str]] = {}
    for name, field in model.model_fields.items():
        inner = model_in(field.annotation)
        if inner not in (None, model, models.Where):
            brackets = "[]" if type_name(field.annotation).startswith("tuple") else ""
            fields_by_model.setdefault(inner, []).append(f"`{name}{brackets}`")
    for inner, names in fields_by_model.items():
        yield f"- {', '.join(names)}: {links[inner.__name__]}"
        yield from (f"    {line}" for line in branches(inner, links))


def tree() -> str:
    """All the models of a pack, as a nested list."""
    links = model_links()
    return "\n".join([f"An {links['AgendaPack']} has:", "", *branches(models.AgendaPack, links)])


def options() -> str:
    """A table of the keyword arguments of `parse`, with the texts of its docstring."""
    meanings = entries(agendaparse.parse, "Args")
    rows = [
        (f"`{name}`", f"`{parameter.default!r}`".replace("'", '"'), meanings[name])
        for name, parameter in inspect.signature(agendaparse.parse).parameters.items()
        if parameter.kind is parameter.KEYWORD_ONLY
    ]
    return table(("option", "default", "meaning"), rows)


def note_in_words(note: str) -> str:
    """A note that `--help` puts in brackets, as a sentence: "x>=1" gives "At least 1."."""
    name, _, value = note.partition(": ")
    if note.startswith("x>="):
        return f"At least {note.removeprefix('x>=')}."
    if name == "env var":
        return f"Environment variable: `{value}`."
    if name == "default":
        return f"Default: {value.strip('()')}."
    return f"{note.capitalize()}."


def parameter_rows(command: Any) -> Iterator[tuple[str, str]]:
    """The arguments and options of a command, as `--help` gives them."""
    context = typer.Context(command)
    for parameter in command.params:
        if record := parameter.get_help_record(context):
            usage, meaning = record
            meaning = NOTES.sub(lambda notes: " ".join(map(note_in_words, notes[1].split("; "))), meaning)
            if choices := re.search(r" [<\[](\w+(?:\|[\w-]+)+)[>\]]$", usage):
                usage = usage[: choices.start()]
                meaning += " One of " + ", ".join(f"`{choice}`" for choice in choices[1].split("|")) + "."
            if parameter.param_type_name == "argument":
                usage = usage.partition(" <")[0]
            usage = usage.replace("<str>", "TEXT").replace("<int range>", "N")
            yield f"`{usage}`".replace("|", " or "), meaning  # a bar would end the cell


def option_name(usage: str) -> str:
    """The first long name of an option: "`-o, --output, --out PATH`" gives "`--output`"."""
    return "`" + re.findall(r"--[\w-]+", usage)[0] + "`"


def command_section(name: str, command: Any, shared: Sequence[tuple[str, str]]) -> Iterator[str]:
    """The paragraphs about one command. Of the shared options, it gives only the names."""
    description, _, examples = command.help.replace("\b\n", "").partition("Examples:\n")
    yield f"## {name}"
    yield description.strip()
    if examples:
        yield f"```text\n{textwrap.dedent(examples).strip()}\n```"
    rows = list(parameter_rows(command))
    if own := [row for row in rows if row not in shared]:
        yield table(("argument or option", "meaning"), own)
    if names := [option_name(usage) for usage, meaning in rows if (usage, meaning) in shared]:
        yield f"[Shared options](#shared-options): {', '.join(names)}."


def commands() -> str:
    """An index of the commands, a section for each, and the options that several have."""
    by_name = typer.main.get_command(app).commands
    index = ", ".join(f"[`{name}`](#{name})" for name in by_name)
    uses = Counter(row for command in by_name.values() for row in parameter_rows(command) if "--" in row[0])
    shared = [row for row, count in uses.items() if count >= MIN_COMMANDS_SHARING]
    parts = [f"The commands are {index}."]
    for name, command in by_name.items():
        parts += command_section(name, command, shared)
    return "\n\n".join([*parts, "## Shared options", table(("option", "meaning"), shared)])


def frames() -> str:
    """The first columns of each brief frame."""

    def listed(names: Sequence[str]) -> str:
        return ", ".join(f"`{name}`" for name in names)

    rows = [(f"`{name}`", listed(definition.brief)) for name, definition in TABLES.items()]
    return table(("table", "first columns"), rows)


def regenerated(page: str) -> str:
    """The text of a page, with each generated part written again."""
    writers = {"fields": fields, "tree": tree, "options": options, "commands": commands, "frames": frames}

    def write(part: re.Match[str]) -> str:
        start, kind, names, end = part.groups()
        return f"{start}\n{writers[kind](*names.split())}\n\n{end}"

    return GENERATED.sub(write, page)


if __name__ == "__main__":
    for path in Path(__file__).parent.glob("*.md"):
        path.write_text(regenerated(path.read_text("utf8")), "utf8", newline="\n")
