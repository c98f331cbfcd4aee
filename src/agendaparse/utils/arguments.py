"""Check the types of a public function's arguments against its annotations.

The check is as lenient as Python's conventions: a NumPy integer is an `int`, and anything with `read` is a file.
pydantic's `validate_call` would convert arguments, and needs the optional libraries that some annotations name.
"""

from __future__ import annotations

import builtins
import inspect
import numbers
import reprlib
import types
from collections import defaultdict
from collections.abc import Callable, Collection, Iterable, Iterator, Mapping, Sequence
from functools import cache, wraps
from typing import Any, Final, Literal, ParamSpec, Protocol, TypeVar, Union, get_args, get_origin

from agendaparse.errors import UsageError

P = ParamSpec("P")
T = TypeVar("T")

_TESTS: Final[dict[object, Callable[[object], bool]]] = {
    Any: lambda _: True,
    bool: lambda value: value is None or isinstance(value, numbers.Integral) or type(value).__name__ == "bool",
    int: lambda value: isinstance(value, numbers.Integral),
    float: lambda value: isinstance(value, numbers.Real),
    bytes: lambda value: isinstance(value, bytes | bytearray | memoryview),
}


def checks_types(*unchecked: str) -> Callable[[Callable[P, T]], Callable[P, T]]:
    """Make a function raise `UsageError` for an argument of the wrong type.

    Args:
        *unchecked: The parameters that the function checks itself.
    """

    def decorate(function: Callable[P, T]) -> Callable[P, T]:
        @wraps(function)
        def checked(*args: P.args, **kwargs: P.kwargs) -> T:
            check_arguments(function, _arguments(function, args, kwargs), unchecked)
            return function(*args, **kwargs)

        return checked

    return decorate


def check_arguments(
    function: Callable[..., object], arguments: Iterable[tuple[str, object]], unchecked: Collection[str]
) -> None:
    """Raise `UsageError` if a named argument has the wrong type for a function, without calling it."""
    for name, value in arguments:
        if name not in unchecked and not _fits(value, _type_of(inspect.unwrap(function), name)):
            raise wrong_type(function, name, value)


def wrong_type(function: Callable[..., object], name: str, value: object) -> UsageError:
    """Return the error for an argument of the wrong type."""
    shown = f"of type {type(value).__name__}" if name == "password" else reprlib.repr(value)
    return UsageError(
        f"The argument {name!r} of {function.__name__}() cannot be {shown}.",
        remedy=f"Give a value of type {function.__annotations__[name]}.",
    )


_signature = cache(inspect.signature)


def _arguments(
    function: Callable[..., object], args: Sequence[object], kwargs: Mapping[str, object]
) -> Iterator[tuple[str, object]]:
    """The name and value of each argument. Those of `*args` share its name, and `**kwargs` are left out."""
    signature = _signature(function)
    for name, value in signature.bind(*args, **kwargs).arguments.items():
        kind = signature.parameters[name].kind
        if kind is inspect.Parameter.VAR_POSITIONAL:
            yield from ((name, argument) for argument in value)
        elif kind is not inspect.Parameter.VAR_KEYWORD:
            yield name, value


@cache
def _type_of(function: Callable[..., object], name: str) -> object:
    """Evaluate a parameter's annotation. A name that is imported only for type checkers stands for `Any`."""
    names: dict[str, object] = defaultdict(lambda: Any, vars(builtins) | function.__globals__)
    return eval(function.__annotations__.get(name, "Any"), {}, names)


def _fits(value: object, annotation: Any) -> bool:
    origin = get_origin(annotation)
    arguments = get_args(annotation)
    if origin in (Union, types.UnionType):
        return any(_fits(value, option) for option in arguments)
    if origin is Literal:  # among several words, the function reports an unknown one and lists the others
        return isinstance(value, type(arguments[0])) and (len(arguments) > 1 or value in arguments)
    if origin in (Iterable, Collection, Sequence):
        elements = value if isinstance(value, list | tuple | set) else ()  # an iterator must not be consumed
        is_collection = isinstance(value, Iterable) and not isinstance(value, str | bytes)
        return is_collection and all(_fits(element, arguments[0]) for element in elements)
    if annotation in _TESTS:
        return _TESTS[annotation](value)
    if Protocol in getattr(annotation, "__bases__", ()):  # `isinstance` would miss attributes that a proxy forwards
        return all(hasattr(value, name) for name in vars(annotation) if not name.startswith("_"))
    return isinstance(value, origin or annotation)
