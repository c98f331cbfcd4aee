"""A digest of each parser version's output. `python -m tests.versions.identity` records the current one."""

import hashlib
import json
import sys
from pathlib import Path

from agendaparse.version import PARSER_VERSION
from tests.support.corpus import parsed
from tools.folders import FIXTURES

RECORD = Path(__file__).with_name("parser-output.json")
NOT_HASHED = {"bbox", "source"}  # these depend on the version of PDFium or on the file's bytes


def output_digest():
    """Hash the results for the committed fixtures that need no OCR."""
    digest = hashlib.sha256()
    for path in sorted(FIXTURES.glob("packs/*/*-untagged.pdf")):
        for file in (path, path.with_name(path.name.replace("-untagged", ""))):
            result = json.loads(parsed(file).to_json(), object_hook=_hashed_fields)
            digest.update(json.dumps(result, sort_keys=True).encode())
    return digest.hexdigest()[:16]


def _hashed_fields(record):
    return {name: value for name, value in record.items() if name not in NOT_HASHED}


def recorded():
    return json.loads(RECORD.read_text("utf8")) if RECORD.exists() else {}


if __name__ == "__main__":
    digests, digest = recorded(), output_digest()
    if digests.setdefault(PARSER_VERSION, digest) != digest:
        sys.exit(f"Parser {PARSER_VERSION} is recorded with other output. Raise PARSER_REVISION first.")
    RECORD.write_text(json.dumps(digests, indent=1) + "\n", "utf8")
