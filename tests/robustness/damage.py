"""Damage a good pack in seeded, random ways, as bad binding, scanning and copying do."""

from __future__ import annotations

import io
from random import Random

from pikepdf import Pdf

MOST_BYTES = 8  # bytes changed in one pack; with more, little of such a small file stays readable


def damaged(pdf: bytes, random: Random) -> bytes:
    """Return the pack with pages dropped, doubled, moved or rotated, with bytes changed, or truncated."""
    if random.random() < 0.6:
        pdf = rebound(pdf, random)
    if random.random() < 0.5:
        pdf = changed(pdf, random)
    return pdf[: random.randrange(len(pdf))] if random.random() < 0.05 else pdf


def rebound(pdf: bytes, random: Random) -> bytes:
    """The pack with one to three faults of binding."""
    with Pdf.open(io.BytesIO(pdf)) as pack:
        for _ in range(random.randint(1, 3)):
            count = len(pack.pages)
            at = random.randrange(count)
            fault = random.choice(["dropped", "doubled", "moved", "turned"])
            if fault == "dropped" and count > 1:
                del pack.pages[at]
            elif fault == "doubled":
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


def changed(pdf: bytes, random: Random) -> bytes:
    """The pack with some bytes changed, anywhere."""
    data = bytearray(pdf)
    for _ in range(random.randint(1, MOST_BYTES)):
        data[random.randrange(len(data))] = random.randrange(256)
    return bytes(data)
