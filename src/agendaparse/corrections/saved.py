"""The corrections file: a paper's hash, and each change with the value it replaces."""

import hashlib
import os
from collections.abc import Iterator
from pathlib import Path
from typing import Final

from pydantic import BaseModel, ConfigDict, Field, JsonValue, ValidationError

from agendaparse.errors import SourceError, UsageError
from agendaparse.models import CorrectionAction, Where
from agendaparse.runtime.arguments import checks_types
from agendaparse.utils.encoding import as_saved
from agendaparse.utils.grouping import group_by
from agendaparse.utils.paths import expand_home

_LATER_FIELDS: Final = ("within", "seen", "decision", "kept")  # of a change, which earlier files lack


class Change(BaseModel):
    """One correction.

    Attributes:
        action: "correct" a field, "add" a record to a list, or "strike" (delete) a record.
        path: The field, list or record in the reviewed result, such as "minutes[0].items[3].title".
        read: The parsed value. For an addition, the main words of each record that the user saw in its list.
        value: The correct value.
        record: The scalar fields of the enclosing record, used to find it in another result.
        where: The position of that record, or of the added one.
        within: The title, number, committee and date of each record that encloses that one, from its paper inwards.
            Versions before 0.8 did not save them.
        seen: For a change to a motion, decision or action, the texts of the decisions and actions that the user saw
            in its minute. Versions before 0.23 did not save them.
        decision: For a change that makes a motion decide something, the text of the decision that the page showed
            for it.
        kept: For a deletion, the corrections inside the deleted record. They do not apply, but a review page has them
            again if the record is restored.
    """

    model_config = ConfigDict(frozen=True, extra="ignore")

    action: CorrectionAction
    path: str
    read: JsonValue = None
    value: JsonValue = None
    record: dict[str, JsonValue] = Field(default_factory=dict)
    where: tuple[Where, ...] = ()
    within: tuple[dict[str, JsonValue], ...] | None = None
    seen: tuple[str, ...] | None = None
    decision: str | None = None
    kept: tuple[Change, ...] | None = None


class Corrections(BaseModel):
    """The corrections for one paper.

    Attributes:
        sha256: The hash of its content.
        name: Its file name when it was reviewed.
        changes: The corrections.
        saved: The time of saving, which distinguishes several files for one paper.
        follows: The `saved` times of earlier files that this one includes.
    """

    model_config = ConfigDict(frozen=True, extra="ignore")

    sha256: str = Field(pattern="^[0-9a-f]{64}$")
    name: str | None = None
    changes: tuple[Change, ...]
    saved: str = ""
    follows: tuple[str, ...] = ()

    @property
    def mark(self) -> str:
        """A short hash of the changes."""
        unsaved = {
            index: {name for name in _LATER_FIELDS if getattr(change, name) is None}
            for index, change in enumerate(self.changes)
        }
        text = self.model_dump_json(include={"changes"}, exclude={"changes": unsaved})  # as earlier versions had it
        return hashlib.sha256(text.encode()).hexdigest()[:8]


@checks_types()
def load_corrections(place: str | os.PathLike[str]) -> dict[str, Corrections]:
    """Load saved corrections.

    Args:
        place: A file, or a folder of `.json` files.

    Returns:
        The corrections by the hash of their paper. Several files for one paper are merged.

    Raises:
        SourceError: A file cannot be read.
        UsageError: A file is not a corrections file.
    """
    found = group_by(map(_read, _files(Path(expand_home(place)))), lambda corrections: corrections.sha256)
    return {
        paper: _merged(sorted(several, key=lambda corrections: corrections.saved)) for paper, several in found.items()
    }


def _merged(several: list[Corrections]) -> Corrections:
    """Merge the files for one paper, dropping repeated changes and files that a later one includes.

    Two files may continue from the same one. A change that either has undone or altered is dropped from the other.
    """
    if len(several) == 1:
        return several[0]
    followed = {earlier for corrections in several for earlier in corrections.follows if earlier}
    kept = [corrections for corrections in several if corrections.saved not in followed]
    changes: dict[str, Change] = {}
    undone = {key for corrections in kept for key in _inherited_by(corrections, several) - _by_key(corrections).keys()}
    for corrections in kept:
        stale = _inherited_by(corrections, several) & undone
        for key, change in _by_key(corrections).items():
            if key not in stale:
                changes.pop(key, None)  # the last to be saved comes last
                changes[key] = change
    follows = sorted(followed | {corrections.saved for corrections in several[:-1]})
    return several[-1].model_copy(update={"changes": tuple(changes.values()), "follows": tuple(follows)})


def _by_key(corrections: Corrections) -> dict[str, Change]:
    """The changes of a file, by a text that is the same in each file that has the change."""
    return {change.model_dump_json(exclude={"where", *_LATER_FIELDS}): change for change in corrections.changes}


def _inherited_by(corrections: Corrections, several: list[Corrections]) -> set[str]:
    """The keys of the changes in the files that one continues from."""
    followed = (earlier for earlier in several if earlier.saved and earlier.saved in corrections.follows)
    return {key for earlier in followed for key in _by_key(earlier)}


def _files(place: Path) -> Iterator[Path]:
    if place.is_dir():
        yield from sorted(place.rglob("*.[jJ][sS][oO][nN]"))
    else:
        yield place


def _read(path: Path) -> Corrections:
    try:
        return Corrections.model_validate_json(as_saved(path.read_bytes()))
    except OSError as error:
        raise SourceError.for_path(path, error) from error
    except UnicodeDecodeError as error:
        raise UsageError(f"{str(path)!r} is not a corrections file: it is not text.") from error
    except ValidationError as error:
        first = error.errors()[0]
        field = ".".join(map(str, first["loc"]))
        raise UsageError(
            f"{str(path)!r} is not a corrections file: {field + ': ' if field else ''}{first['msg']}.",
            remedy="Give a file saved from a review page, or a folder of such files.",
        ) from error
