"""Try the documented calls without any extra, and write how each ended to outcomes.json. Run it in an empty folder."""

import inspect
import json
import shlex
import socket
import sys
import warnings
from functools import partial
from pathlib import Path

from pydantic import BaseModel

from tests.support.extras import MODULES_OF_EXTRA
from tools.folders import ROOT

OTHER_OPTIONAL_MODULES = ("IPython", "Stemmer", "adlfs", "distributed", "filelock", "gcsfs", "ray", "s3fs")
PDF = ROOT / "fixtures/packs/brackenshire-scrutiny/pack.pdf"
MINUTES = """Elmbury Borough Council
Minutes of the Cabinet held on 4 June 2030
Present: Councillors Ann Ash (Chair) and Bo Elm
1. Depot
RESOLVED that £40,000 be spent on the depot in 2031/32.
"""

WORKING = [
    "parse_text(MINUTES)",
    "parse('minutes.txt')",
    "extract_agenda(text=MINUTES)",
    "extract_membership(text=MINUTES)",
    "extract_minutes(text=MINUTES)",
    "extract_rag_tables(text=MINUTES)",
    "extract_reports(text=MINUTES)",
    "str(check('minutes.txt'))",
    "review('minutes.txt').save('review.html')",
    "show_evidence(PDF, pack.agenda[0])",
    "save_pdf(PDF, pack.sections[0], 'paper.pdf', pack=pack)",
    "pdfium_lock()",
    "pack.papers_for(pack.reports[0].agenda_item).to_html()",
    "pack.from_json(pack.to_json())",
    "minutes.search('depot')[0].citation",
    "minutes.search('depot').to_html()",
    "minutes.search('depot').by_item[0]",
    "minutes.search('deopt').near[0].difference",
    "show_evidence('minutes.txt', minutes.search('depot')[0])",
    "minutes.figures('depot')[0]",
    "minutes.figures('depot', year='2031/32').to_html()",
    "command('parse minutes.txt')",
    "command('parse minutes.txt --format summary')",
    "command('parse minutes.txt --format chunks')",
    "command('parse minutes.txt -o briefing.html')",
    "command('parse minutes.txt --model manual --answers answers')",
    "command('query --tables')",
    "command('sections minutes.txt -o sections.csv')",
    "command('inspect minutes.txt --block depot')",
    "command('review minutes.txt -o page.html')",
    "command('score minutes.txt corrections.json')",
    "command('check minutes.txt -o check.csv')",
    "command('schema')",
    "command('explain 5')",
    "clear_caches()",
]
NEEDING_AN_EXTRA = [
    "parse(PDF, ocr=True)",
    "parse(PDF, tables='camelot', pages='1')",
    "parse('minutes.txt', model=ModelSettings('tiny', model_url=model_url), answers='answers')",
    "open_archive('archive')",
    "run_batch('minutes.txt', 'archive')",
    "remove_papers('archive', 'minutes.txt')",
    "vacuum('archive')",
    "pack.export('pack.xlsx')",
    "pack.export('pack.sqlite')",
    "pack.to_frame('agenda')",
    "pack.to_frame('decisions')",
    "pack.rag_tables[0].plot()",
    "minutes.search('depot').to_frame()",
    "minutes.figures().to_frame()",
    "command('parse minutes.txt --model manual')",
    "command('batch minutes.txt --out archive')",
    "command('remove archive minutes.txt')",
    "command('query archive \"show tables\"')",
    "command('search archive depot')",
    "command('timeline archive depot')",
    "command('export minutes.txt --to csv -o tables')",
]


def outcome(call):
    """How a call ended: "works", "says what to install", "bare import error", or another error."""
    try:
        call()
    except Exception as error:
        if "pip install" in getattr(error, "remedy", "") + str(error):
            return "says what to install"
        return "bare import error" if isinstance(error, ImportError) else repr(error)
    return "works"


def command(arguments):
    from typer.testing import CliRunner

    from agendaparse.cli import app

    result = CliRunner().invoke(app, shlex.split(arguments), catch_exceptions=False)
    if result.exit_code:
        raise RuntimeError(result.output)


def needs_argument(method):
    return any(parameter.default is parameter.empty for parameter in inspect.signature(method).parameters.values())


def members(value, seen):
    """Each property, and each method that needs no argument, of one record of every class in a result."""
    if type(value).__module__.startswith("agendaparse.") and type(value) not in seen:
        seen.add(type(value))
        for name, member in inspect.getmembers(type(value)):
            function = getattr(member, "fget", member)
            if name.startswith("_") or not str(getattr(function, "__module__", "")).startswith("agendaparse."):
                continue
            if isinstance(member, property):
                yield f"{type(value).__name__}.{name}", partial(getattr, value, name)
            elif not needs_argument(getattr(value, name)):
                yield f"{type(value).__name__}.{name}()", getattr(value, name)
    if isinstance(value, BaseModel):
        value = [field for _, field in value]
    if isinstance(value, list | tuple):
        for inner in value:
            yield from members(inner, seen)


def main():
    optional = [module for modules in MODULES_OF_EXTRA.values() for module in modules]
    sys.modules.update(dict.fromkeys([*optional, *OTHER_OPTIONAL_MODULES]))
    warnings.simplefilter("ignore")
    import agendaparse

    Path("minutes.txt").write_text(MINUTES, "utf8")
    names = {name: getattr(agendaparse, name) for name in agendaparse.__all__}
    names |= {"pack": agendaparse.parse(PDF), "minutes": agendaparse.parse_text(MINUTES)}
    Path("corrections.json").write_text(json.dumps({"sha256": names["minutes"].source.sha256, "changes": []}), "utf8")
    closed_port = socket.socket()  # reserved for this process, and refusing every request
    closed_port.bind(("127.0.0.1", 0))
    names["model_url"] = f"http://127.0.0.1:{closed_port.getsockname()[1]}/v1"
    calls = dict(members(names["pack"], set()))
    calls |= {f"import {name}": partial(getattr, agendaparse, name) for name in agendaparse._ARCHIVE_MODULES}
    calls |= {call: partial(eval, call, globals() | names) for call in (*WORKING, *NEEDING_AN_EXTRA)}
    Path("outcomes.json").write_text(json.dumps({name: outcome(call) for name, call in calls.items()}), "utf8")


if __name__ == "__main__":
    main()
