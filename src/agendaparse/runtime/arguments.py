"""Check the names and types of a public function's arguments against its signature.

pydantic's `validate_call` would convert arguments, and needs the optional libraries that some annotations name.
"""

import builtins
import datetime as dt
import inspect
import reprlib
from annotationlib import Format, get_annotations
from collections import defaultdict
from collections.abc import Callable, Collection, Iterable, Iterator, Mapping, Sequence
from functools import cache, partial, wraps
from typing import Any, Final, get_args

from pydantic import ConfigDict, TypeAdapter, ValidationError

from agendaparse.errors import UsageError
from agendaparse.runtime.argument_errors import describe_values, suggest_argument
from agendaparse.runtime.forks import delaying_forks

_STRICT: Final = ConfigDict(strict=True, arbitrary_types_allowed=True)


def checks_types[**P, T](*unchecked: str) -> Callable[[Callable[P, T]], Callable[P, T]]:
    """Make a function raise `UsageError` for an argument of the wrong type, and explain a wrong call's `TypeError`.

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


@delaying_forks()  # pydantic imports modules as it builds a validator
def check_arguments(
    function: Callable[..., object],
    arguments: Iterable[tuple[str, object]],
    unchecked: Collection[str],
    *,
    like: Callable[..., object] | None = None,
) -> None:
    """Raise `UsageError` if a named argument has the wrong type for a function, or for the one that it is `like`."""
    for name, value in arguments:
        if name in unchecked:
            continue
        annotation = _type_of(inspect.unwrap(like or function), name)
        if not (_fits(value, annotation) or _fits(_stand_in(value), annotation)):
            allowed = describe_values(annotation)
            if _signature(like or function).parameters[name].kind is inspect.Parameter.VAR_POSITIONAL:
                allowed += f" for each. For a list of them, call {function.__name__}(*{name})"
            raise wrong_type(function, name, value, allowed)


def wrong_type(function: Callable[..., object], name: str, value: object, allowed: str) -> UsageError:
    """Return the error for an argument of the wrong type. `allowed` has the right values in words."""
    shown = f"of type {type(value).__name__}" if name == "password" else reprlib.repr(value)
    return UsageError(f"The argument {name!r} of {function.__name__}() cannot be {shown}.", remedy=f"Give {allowed}.")


def describe_unknown(function: Callable[..., object], names: Iterable[str]) -> str | None:
    """Describe the first name that a function does not take, with the nearest that it does. None if it takes all."""
    known = _argument_names(inspect.unwrap(function))
    for name in names:
        if name not in known:
            advice = suggest_argument(function.__name__, name, known)
            return f"{function.__name__}() got an unexpected keyword argument {name!r}. {advice}"
    return None


_signature = cache(partial(inspect.signature, annotation_format=Format.STRING))


def _arguments(
    function: Callable[..., object], args: Sequence[object], kwargs: Mapping[str, object]
) -> Iterator[tuple[str, object]]:
    """The name and value of each argument. Those of `*args` share its name, and `**kwargs` are left out."""
    signature = _signature(function)
    try:
        bound = signature.bind(*args, **kwargs)
    except TypeError as error:
        raise TypeError(describe_unknown(function, kwargs) or _describe_wrong_call(function, error)) from None
    for name, value in bound.arguments.items():
        kind = signature.parameters[name].kind
        if kind is inspect.Parameter.VAR_POSITIONAL:
            yield from ((name, argument) for argument in value)
        elif kind is not inspect.Parameter.VAR_KEYWORD:
            yield name, value


def _describe_wrong_call(function: Callable[..., object], error: TypeError) -> str:
    """Add the right form of a call to an error such as "too many positional arguments"."""
    name = function.__name__
    known = _argument_names(function)
    parameters = _signature(function).parameters
    positional = [
        key for key in known if key in parameters and parameters[key].kind is not inspect.Parameter.KEYWORD_ONLY
    ]
    message = f"{name}(): {error}. Call {name}({', '.join(positional)})"
    named = known[len(positional) :]
    message += f", and give any of these by name: {', '.join(named)}." if named else "."
    if name.startswith("to_") and _signature(function).return_annotation == "str":  # in pandas, these take a path
        message += ' It returns the text, which you can save with Path(...).write_text(text, encoding="utf-8").'
    return message


@cache
def _argument_names(function: Callable[..., object]) -> list[str]:
    """The names of a function's arguments, including the keys of `**options: Unpack[Options]`."""
    names: list[str] = []
    for name, parameter in _signature(function).parameters.items():
        if parameter.kind is inspect.Parameter.VAR_KEYWORD:
            names += [key for options in get_args(_type_of(function, name)) for key in options.__annotations__]
        elif name not in ("self", "cls") and parameter.kind is not inspect.Parameter.VAR_POSITIONAL:
            names.append(name)
    return names


@cache
def _type_of(function: Callable[..., object], name: str) -> object:
    """Evaluate a parameter's annotation. A name that is imported only for type checkers stands for `Any`."""
    names: dict[str, object] = defaultdict(lambda: Any, vars(builtins) | function.__globals__)
    return eval(get_annotations(function, format=Format.STRING).get(name, "Any"), {}, names)


def _stand_in(value: Any) -> object:
    """The plain value that is as good as one from NumPy or pandas, or as a time or another collection."""
    if isinstance(value, dt.datetime):  # such as a cell of a frame's date column, which may be NaT
        return dt.date.min
    if hasattr(value, "tolist"):
        return value.tolist()
    if isinstance(value, str | bytes) or not isinstance(value, Iterable):
        return value
    return list(value) if isinstance(value, Sequence) else []  # an iterator must not be consumed


def _fits(value: object, annotation: object) -> bool:
    try:
        _adapter(annotation).validate_python((value,), strict=True)
    except ValidationError:
        return False
    return True


@cache
def _adapter(annotation: Any) -> TypeAdapter[Any]:
    """The validator of a value in a tuple, because a model or dataclass on its own takes no configuration."""
    return TypeAdapter(tuple[annotation], config=_STRICT)
