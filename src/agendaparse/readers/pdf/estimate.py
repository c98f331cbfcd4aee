"""A quick estimate of the steps to draw a page, from the lengths of its streams. It errs on the high side.

To count the steps takes a fifth of the time of a parse, so that is left for the few pages whose estimate is high.
"""

import re
from collections.abc import Iterable
from math import inf

from pikepdf import Array, Dictionary, Object, Stream

from agendaparse import limits
from agendaparse.readers.pdf import drawing_steps
from agendaparse.readers.pdf.drawing_steps import USE_STEPS, appearances_of, is_picture, picture_steps, stroke_steps
from agendaparse.readers.pdf.entries import as_list, entries, entry, font_streams, inherited
from agendaparse.readers.pdf.streams import MAX_RATIO, StreamTooLargeError, check_size, decode
from agendaparse.runtime.deadline import checkpoint

_STEPS_PER_BYTE = 6  # the shortest instruction that paints has two bytes
_DO = re.compile(rb"Do(?<![(A-Za-z]Do)(?![A-Za-z])")  # it looks back afterwards, which is much faster
_INLINE_PICTURE = re.compile(rb"BI(?<![(A-Za-z]BI)(?![A-Za-z])")
_MAX_DEPTH = 8  # of forms inside each other
_MAX_PLAIN_NODES = 16  # nested in one resource; a colour space has about three


class Estimator:
    """Estimates the pages of one file. What they share is looked at once."""

    def __init__(self) -> None:
        """Start with nothing known."""
        self._nested = drawing_steps.ResourceWalk()
        self._plain: set[tuple[str, tuple[int, int]]] = set()
        self._drawn: dict[tuple[int, int], float] = {}

    def estimate(self, page: Object, content: bytes) -> float:
        """The steps of a page with its decoded `content`. They are infinite if only a count can tell."""
        resources = inherited(page, "/Resources")
        try:
            steps = self._content(content, resources, depth=0) + self._nested.size(entry(page, "/Group"))
            for annotation in as_list(entry(page, "/Annots")):
                if entry(annotation, "/Subtype") in drawing_steps.TYPED_ANNOTATIONS:
                    return inf
                steps += self._nested.size(annotation) + stroke_steps(annotation)
                steps += sum(self._xobject(appearance, depth=1) for appearance in appearances_of(annotation))
        except StreamTooLargeError:  # the page may not use it
            return inf
        return steps

    def _content(self, content: bytes, resources: Object | None, depth: int) -> float:
        """Each `Do` is taken to draw the largest XObject. Any other resource must add nothing to its uses."""
        kinds = entries(resources)
        xobjects = entries(kinds.pop("/XObject", None))
        if not all(self._is_plain(kind, one) for kind, named in kinds.items() for one in entries(named).values()):
            return inf
        steps: float = _STEPS_PER_BYTE * len(content)
        if _INLINE_PICTURE.search(content):
            steps += len(content) * MAX_RATIO / drawing_steps.BYTES_PER_STEP
        if uses := len(_DO.findall(content)):
            if depth and not xobjects:  # a form then draws those of its page
                return inf
            steps += uses * self._largest(xobjects.values(), depth + 1)
        return steps

    def _largest(self, xobjects: Iterable[object], depth: int) -> float:
        """The steps of the largest XObject. Once one passes the limit, the others are not decoded."""
        largest: float = 0
        for drawn in xobjects:
            largest = max(largest, self._xobject(drawn, depth))
            if largest > limits.MAX_DRAWING_STEPS:
                break
        return largest

    def _xobject(self, drawn: object, depth: int) -> float:
        if not isinstance(drawn, Stream):
            return 0
        if (identity := drawn.objgen) not in self._drawn:
            self._drawn[identity] = inf  # for a form that it draws
            if is_picture(drawn):
                self._drawn[identity] = self._nested.size(drawn) + picture_steps(drawn)
            elif depth < _MAX_DEPTH:
                checkpoint()
                own = self._content(decode(drawn).data, entry(drawn, "/Resources"), depth)
                self._drawn[identity] = self._nested.size(drawn) + USE_STEPS + own
        return self._drawn[identity]

    def _is_plain(self, kind: str, resource: object) -> bool:
        """Whether a resource is no pattern, mask or Type 3 font, and is quick to load."""
        if not isinstance(resource, (Dictionary, Array, Stream)) or (kind, resource.objgen) in self._plain:
            return True
        if kind == "/Font":
            for stream in font_streams(resource):
                check_size(stream)
            is_plain = entry(resource, "/CharProcs") is None
        else:
            is_mask = entry(entry(resource, "/SMask"), "/G") is not None
            is_plain = kind != "/Pattern" and not is_mask and self._nested.size(resource) <= _MAX_PLAIN_NODES
        if is_plain and resource.is_indirect:
            self._plain.add((kind, resource.objgen))
        return is_plain
