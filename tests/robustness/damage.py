"""Damage a good pack in seeded, random ways, as bad binding, scanning and copying do."""

import io
from random import Random

from pikepdf import Pdf

MAX_CHANGED_BYTES = 8  # bytes changed in one pack; with more, little of such a small file stays readable


def damaged(pdf: bytes, random: Random) -> bytes:
    """Return the pack with pages dropped, duplicated, moved or rotated, with bytes changed, or truncated."""
    if random.random() < 0.6:
        pdf = with_page_faults(pdf, random)
    if random.random() < 0.5:
        pdf = with_changed_bytes(pdf, random)
    return pdf[: random.randrange(len(pdf))] if random.random() < 0.05 else pdf


def with_page_faults(pdf: bytes, random: Random) -> bytes:
    """Drop, duplicate, move or rotate one to three pages."""
    with Pdf.open(io.BytesIO(pdf)) as pack:
        for _ in range(random.randint(1, 3)):
            count = len(pack.pages)
            at = random.randrange(count)
            fault = random.choice(["dropped", "duplicated", "moved", "rotated"])
            if fault == "dropped" and count > 1:
                del pack.pages[at]
            elif fault == "duplicated":
                pack.pages.insert(random.randrange(count + 1), pack.pages[at])
            elif fault == "moved" and count > 1:
                page = pack.pages[at]
                del pack.pages[at]
                pack.pages.insert(random.randrange(count), page)
            else:
                pack.pages[at].rotate(random.choice([90, 180, 270]), relative=True)
        out = io.BytesIO()
        pack.save(out)
    return out.getvalue()


def with_changed_bytes(pdf: bytes, random: Random) -> bytes:
    """Overwrite a few random bytes."""
    data = bytearray(pdf)
    for _ in range(random.randint(1, MAX_CHANGED_BYTES)):
        data[random.randrange(len(data))] = random.randrange(256)
    return bytes(data)
