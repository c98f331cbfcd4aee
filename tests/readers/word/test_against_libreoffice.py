"""Seeded random Word files: list numbers and text must match LibreOffice's text export."""

import random
import subprocess
from itertools import count, groupby

import pytest

from agendaparse.readers import read
from agendaparse.readers.libreoffice import find_libreoffice
from tests.readers.word.build import STYLES, docx, p

DOCUMENTS = 60
FORMATS = ["decimal"] * 3 + ["lowerLetter", "upperLetter", "lowerRoman", "upperRoman", "decimalZero", "ordinal"]
FORMATS += ["cardinalText", "ordinalText", "padded"]
PADDED = (
    '<mc:AlternateContent xmlns:w14="http://schemas.microsoft.com/office/word/2010/wordml"><mc:Choice Requires="w14">'
    '<w:numFmt w:val="custom" w:format="001, 002, 003, ..."/></mc:Choice>'
    '<mc:Fallback><w:numFmt w:val="decimal"/></mc:Fallback></mc:AlternateContent>'
)
LEVELS = 3
# Heading styles that take their list, or only their level, from a style.
LIST_STYLES = """
<w:style w:type="paragraph" w:styleId="Item"><w:name w:val="Item"/>
<w:pPr><w:numPr><w:numId w:val="1"/></w:numPr></w:pPr></w:style>
<w:style w:type="paragraph" w:styleId="Sub"><w:name w:val="Sub"/><w:basedOn w:val="Item"/>
<w:pPr><w:numPr><w:ilvl w:val="1"/></w:numPr></w:pPr></w:style>
<w:style w:type="numbering" w:styleId="Shared"><w:name w:val="Shared"/>
<w:pPr><w:numPr><w:numId w:val="2"/></w:numPr></w:pPr></w:style>
"""
INLINE = [
    "<w:r><w:t>{}</w:t></w:r>",
    "<w:r><w:rPr><w:b/></w:rPr><w:t>{}</w:t></w:r>",
    "<w:r><w:rPr><w:strike/></w:rPr><w:t>{}</w:t></w:r>",
    '<w:ins w:id="1" w:author="A"><w:r><w:t>{}</w:t></w:r></w:ins>',
    '<w:hyperlink w:anchor="top"><w:r><w:t>{}</w:t></w:r></w:hyperlink>',
    "<w:smartTag><w:r><w:t>{}</w:t></w:r></w:smartTag>",
    "<w:sdt><w:sdtPr/><w:sdtContent><w:r><w:t>{}</w:t></w:r></w:sdtContent></w:sdt>",
    '<w:r><w:fldChar w:fldCharType="begin"/></w:r><w:r><w:instrText> HYPERLINK \\l "top" </w:instrText></w:r>'
    '<w:r><w:fldChar w:fldCharType="separate"/></w:r><w:r><w:t>{}</w:t></w:r>'
    '<w:r><w:fldChar w:fldCharType="end"/></w:r>',
]


def random_level(rng: random.Random, depth: int, start: int) -> str:
    format_name = rng.choice(FORMATS)
    number_format = PADDED if format_name == "padded" else f'<w:numFmt w:val="{format_name}"/>'
    full = ".".join(f"%{at + 1}" for at in range(depth + 1))
    template = rng.choice([f"%{depth + 1}.", f"(%{depth + 1})", full, f"27/{full}"])
    return (
        f'<w:lvl w:ilvl="{depth}"><w:start w:val="{start}"/>{number_format}<w:suff w:val="space"/>'
        f'<w:lvlText w:val="{template}"/></w:lvl>'
    )


def random_numbering(rng: random.Random) -> str:
    """Two definitions. List 3 shares the first, list 4 restarts it, and list 5 reaches the second through a style."""
    # An override keeps the start of its level: where a skipped level has two starts, LibreOffice takes the other
    # list's, and the standard does not say which is right.
    starts = rng.choices([1, 1, 1, 4, 19, 26], k=LEVELS)
    first, second = ("".join(random_level(rng, depth, starts[depth]) for depth in range(LEVELS)) for _ in range(2))
    restart = f'<w:lvlOverride w:ilvl="0"><w:startOverride w:val="{rng.choice([1, 41])}"/></w:lvlOverride>'
    override = f'<w:lvlOverride w:ilvl="1">{random_level(rng, 1, starts[1])}</w:lvlOverride>'
    lists = [(1, 0, ""), (2, 1, ""), (3, 0, rng.choice(["", override])), (4, 0, restart), (5, 2, "")]
    return (
        f'<w:abstractNum w:abstractNumId="0">{first}</w:abstractNum>'
        f'<w:abstractNum w:abstractNumId="1"><w:styleLink w:val="Shared"/>{second}</w:abstractNum>'
        '<w:abstractNum w:abstractNumId="2"><w:numStyleLink w:val="Shared"/></w:abstractNum>'
    ) + "".join(f'<w:num w:numId="{n}"><w:abstractNumId w:val="{of}"/>{more}</w:num>' for n, of, more in lists)


def random_document(seed: int) -> bytes:
    rng, words = random.Random(seed), (f"w{n}" for n in count())
    body = ""
    for _ in range(14):
        name = rng.choice([0, 1, 1, 2, 3, 4, 5])
        depth = 0 if name == 4 else rng.choice([0, 0, 1, 1, 2])
        direct = f'<w:numPr><w:ilvl w:val="{depth}"/><w:numId w:val="{name}"/></w:numPr>'
        properties = rng.choice([direct] * 4 + ['<w:pStyle w:val="Item"/>', '<w:pStyle w:val="Sub"/>', ""])
        body += p("".join(rng.choice(INLINE).format(next(words)) for _ in range(rng.randint(1, 3))), properties)
    return docx(body, {"styles": STYLES + LIST_STYLES, "numbering": random_numbering(rng)})


def our_lines(data: bytes) -> list[str]:
    lines = groupby(read(data).pages[0].runs, key=lambda run: run.baseline)
    return ["".join(run.text for run in runs).replace(" ", "") for _, runs in lines]


@pytest.fixture(scope="module")
def exported(tmp_path_factory):
    """The folder to which one run of LibreOffice has exported every document as text."""
    command = find_libreoffice()
    if command is None:
        pytest.skip("LibreOffice is not installed")
    folder = tmp_path_factory.mktemp("libreoffice")
    files = [folder / f"{seed}.docx" for seed in range(DOCUMENTS)]
    for seed, file in enumerate(files):
        file.write_bytes(random_document(seed))
    arguments = [command, f"-env:UserInstallation={(folder / 'profile').as_uri()}", "--headless", "--convert-to"]
    arguments += ["txt:Text (encoded):UTF8", "--outdir", folder, *files]
    for _ in range(3):  # with a new profile it exits and asks to be started again
        if subprocess.run(arguments, capture_output=True, check=False).returncode == 0:
            break
    return folder


@pytest.mark.extended
@pytest.mark.parametrize("seed", range(DOCUMENTS))
def test_list_numbers_and_text_match_libreoffice(exported, seed):
    expected = (exported / f"{seed}.txt").read_text("utf-8-sig").splitlines()
    assert our_lines(random_document(seed)) == ["".join(line.split()) for line in expected if line.strip()]
