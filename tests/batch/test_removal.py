"""`agendaparse remove`, and the papers that `batch` finds to have gone."""

import shutil
import sys
import zipfile
from email.message import EmailMessage
from itertools import count
from unittest.mock import Mock

import pytest

import agendaparse
from agendaparse import UsageError, remove_papers
from agendaparse.archive.query.search import index_file
from agendaparse.archive.storage import lock
from agendaparse.archive.storage.folder import Store, open_store
from agendaparse.archive.storage.manifest import chunk_of, is_chunk_name, load_catalogue
from agendaparse.batch import traces
from agendaparse.batch.jobs import Job, Setup
from agendaparse.batch.progress import Progress
from agendaparse.batch.removal import plan_removal, unfinished_removals
from agendaparse.batch.work import parse_job
from agendaparse.corrections import Change, Corrections
from tests.archive.linking.editions import add, rows_of
from tests.batch.archives import assert_same, content
from tests.batch.stand_ins import run_batch
from tests.batch.withdrawn_paper import DECISIONS, DRAFT, SECRET, WITHDRAWN, every_file, folders_with_secret, hits
from tests.cli.commands import run
from tests.matching.files import again
from tests.matching.papers import agenda, minutes, report

pytestmark = pytest.mark.extended

OTHER = minutes({"Pier Repairs": "the tender be let"}, day=18)
MEETINGS = {
    "/a/agenda.md": agenda("Pier Repairs and Painting", "Lido Fees"),
    "/a/pier.md": report("Pier Repairs", "the pier be repaired for £900").replace("# Elmbury District Council", ""),
    "/a/lido.md": report("Lido Fees", "the fee be £4"),
    "/a/lido-copy.md": report("Lido Fees", "the fee be £5"),
    "/a/draft.md": DRAFT,
    "/a/minutes.md": WITHDRAWN,
    "/b/minutes.md": OTHER,
    "/c/agenda.md": agenda("Pier Repairs", day=25),
    "/c/cancelled.md": agenda(day=25, top="This meeting has been cancelled"),
}


@pytest.fixture
def archive(tmp_path):
    return tmp_path / "archive"


@pytest.fixture
def papers(tmp_path):
    (tmp_path / "papers").mkdir()
    return tmp_path / "papers"


@pytest.fixture
def batch(papers, archive, engine):
    def write_and_run(texts=None, sources=papers, **options):
        for name, text in (texts or {}).items():
            (papers / name).parent.mkdir(exist_ok=True)
            (papers / name).write_text(text, "utf8")
        return run_batch(sources, archive, engine=engine, ocr=False, progress=Progress(), **options)

    return write_and_run


def test_a_removed_paper_comes_back_only_on_request(batch, archive, papers, shared_workers):
    batch({"june.md": WITHDRAWN, "other.md": OTHER})
    remove_papers(archive, "june.md")
    summary = batch({"renamed.md": WITHDRAWN, "README.md": "Notes"}, redo=True)
    assert summary.removed == (str(papers / "june.md"), str(papers / "renamed.md"))
    assert "with --restore-removed" in run("batch", papers / "june.md", "--out", archive).stdout
    assert not folders_with_secret(archive)
    assert batch({"june.md": DRAFT}).parsed == 1  # another edition at its path
    run("batch", papers / "renamed.md", "--out", archive, "--restore-removed")
    assert hits(archive, SECRET)
    assert not batch(redo=True).removed


@pytest.mark.sample(every=2)
@pytest.mark.parametrize("options", [{}, {"model": "manual"}], ids=["rules", "model"])
@pytest.mark.parametrize("name", ["new.md", "june.md"])
def test_a_removed_paper_stays_out_if_it_is_saved_anew(batch, archive, papers, name, options):
    text = WITHDRAWN
    batch({"june.md": text, "other.md": OTHER})
    remove_papers(archive, "june.md")
    (papers / "june.md").unlink()
    for _ in range(2):
        summary = batch({name: again(text), f"x/{name}": again(text)}, **options)
        assert summary.removed == (str(papers / name), str(papers / "x" / name))
        assert (summary.duplicates, summary.failed) == (0, {})
        assert rows_of(archive, "select name from files") == ["other.md"]
        assert not folders_with_secret(archive)
    assert batch(sources=papers / name, restore_removed=True).parsed == 1
    assert batch({name: again(again(text))}).parsed == 1


def test_a_paper_that_was_saved_anew_is_parsed_only_once(batch, archive):
    batch({"june.md": WITHDRAWN})
    remove_papers(archive, "june.md")
    batch({"june.md": again(WITHDRAWN)})
    assert batch(parser="tests.batch.parsers:quick").removed


@pytest.mark.parametrize(
    ("removed", "name", "text"),
    [
        (WITHDRAWN, "june.md", OTHER),
        (WITHDRAWN, "june.md", WITHDRAWN.replace("Quoxford", "[redacted]")),
        ("Crown copyright", "map.md", again("Crown copyright")),
        ("This meeting is cancelled.", "next/june.md", again("This meeting is cancelled.")),
    ],
    ids=["another paper", "a redacted edition", "another map", "another notice"],
)
def test_a_removal_keeps_no_other_paper_out(batch, archive, removed, name, text):
    batch({"june.md": removed})
    remove_papers(archive, "june.md")
    assert batch({name: text}).parsed == 1


def test_a_second_download_that_was_not_removed_is_still_parsed_again(batch, archive, papers):
    batch({"june.md": WITHDRAWN, "kept.md": again(WITHDRAWN)})
    remove_papers(archive, "june.md")
    summary = batch(redo=True)
    assert (summary.parsed, summary.removed) == (1, (str(papers / "june.md"),))


def test_no_file_keeps_the_text(batch, archive, papers, tmp_path):
    batch({"june.md": WITHDRAWN.replace("evicted", "warned"), "draft.md": DRAFT, "other.md": OTHER}, version="0.1")
    batch({"june.md": WITHDRAWN, "same.md": WITHDRAWN}, version="0.1")
    sha256 = agendaparse.parse(papers / "june.md").source.sha256
    change = Change(action="add", path="agenda", value={"title": "Quoxford"})
    (tmp_path / "saved.json").write_text(Corrections(sha256=sha256, changes=[change]).model_dump_json(), "utf8")
    batch(corrections=tmp_path / "saved.json", model="manual")
    assert hits(archive, SECRET)
    (archive / "cache" / "search-1.sqlite").write_text(SECRET, "utf8")
    (archive / "packs" / ".draft-0a1b2c3d").write_text(SECRET, "utf8")
    assert folders_with_secret(archive) == {"answers", "cache", "corrections", "packs", "tables"}
    sources = every_file(papers)

    result = run("remove", archive, papers / "june.md", input="y\n")

    listed, _, afterwards = result.output.partition("Delete these?")
    for line in (f"identical copy: {papers / 'same.md'}", "earlier version:", "corrections:", "answers: 1"):
        assert line in listed
    assert "--restore-removed" in afterwards
    assert not folders_with_secret(archive)
    assert every_file(papers) == sources
    assert len(list(archive.glob("answers/*"))) == 2
    assert rows_of(archive, "select distinct file from decisions") == ["draft.md", "other.md"]
    assert hits(archive, "frozen")
    assert batch(restore_removed=True).parsed == 1


@pytest.fixture
def synced(batch, archive, papers, tmp_path):
    """An archive with a search index, and corrections and a model's requests for the paper with the secret."""
    batch({"june.md": WITHDRAWN, "other.md": OTHER})
    sha256 = agendaparse.parse(papers / "june.md").source.sha256
    change = Change(action="add", path="agenda", value={"title": "Quoxford"})
    (tmp_path / "saved.json").write_text(Corrections(sha256=sha256, changes=[change]).model_dump_json(), "utf8")
    batch(corrections=tmp_path / "saved.json", model="manual")
    assert hits(archive, SECRET)
    return archive


@pytest.mark.parametrize(
    "name",
    [
        "{stem} (conflicted copy 2031-05-01){suffix}",
        "{stem}.sync-conflict-20310501-101500-ABCDEFG{suffix}",
        "{stem}-LAPTOP{suffix}",
        "{stem}{suffix}.conflict1",
        "Copy of {stem}{suffix}",
        "{stem} 2{suffix}",
    ],
)
def test_the_copies_that_a_sync_made_are_deleted(synced, name):
    for path in every_file(synced):
        shutil.copy(path, path.with_name(name.format(stem=path.stem, suffix=path.suffix)))
    mine = (
        "cache/search terms.sqlite",
        "cache/research-1.sqlite",
        "answers/search-2031.sqlite",
        "tables/files/mine.parquet",
    )
    notes = [synced / name for name in mine]
    for path in notes:
        path.write_text("mine")

    result = run("remove", synced, "june.md", "--yes")

    assert "sync tool's copy: recovery/" in result.output
    assert "Removed.\n" in result.output
    assert [path.read_text() for path in notes] == ["mine"] * len(notes)
    for path in notes:
        path.unlink()
    assert not [path for path in every_file(synced) if SECRET.encode() in path.read_bytes()]
    assert not folders_with_secret(synced)
    assert not [path for path in synced.glob("recovery/*") if not is_chunk_name(chunk_of(path.name))]
    assert rows_of(synced, "select distinct file from decisions") == ["other.md"]


def test_notes_beside_the_papers_files_are_named_and_kept(synced):
    [corrections] = (synced / "corrections").iterdir()
    sha256 = corrections.stem
    notes = (
        f"answers/{sha256[:20]}-paper1 doubts.md",
        f"corrections/{sha256} reasons.docx",
        f"corrections/{sha256}-reasons.json",
        f"corrections/notes on {sha256}.json",
        f"packs/{sha256[:2]}/{sha256} notes.txt",
    )
    for name in notes:
        (synced / name).write_text("mine")

    removal = remove_papers(synced, "june.md")

    assert removal.kept_copies == notes
    assert [(synced / name).read_text() for name in notes] == ["mine"] * len(notes)


def test_files_that_the_user_named_like_the_archives_own_are_kept(synced):
    [corrections] = (synced / "corrections").iterdir()
    result = min(synced.glob(f"packs/*/{corrections.stem}*"))
    mine = [
        corrections.with_stem(f"{corrections.stem}-Notes"),
        result.with_name(result.name.replace(".json", "-mine.json")),
        synced / "cache/search-notes.sqlite",
        *(synced / "manifests/old" / path.name for path in (synced / "manifests").iterdir()),
    ]
    for path in mine:
        path.parent.mkdir(exist_ok=True)
        path.write_text("mine")

    removal = remove_papers(synced, "june.md")

    assert [path for path in mine if not path.exists()] == []
    assert [synced / name for name in removal.kept_copies] == mine[:2]


def test_a_copy_of_a_tables_folder_is_named_and_kept(synced, batch):
    copies = every_file(shutil.copytree(synced / "tables/resolutions", synced / "tables/resolutions_backup"))

    removal = remove_papers(synced, "june.md")
    batch()

    assert every_file(synced / "tables/resolutions_backup") == copies
    assert [synced / name for name in removal.kept_copies] == sorted(copies)


def test_only_the_placeholder_of_the_papers_own_chunk_is_deleted(batch, archive):
    batch({"other.md": OTHER, "june.md": WITHDRAWN})
    catalogue = load_catalogue(open_store(archive))
    [own] = catalogue.chunks_with("files")
    other = min(catalogue.chunks.keys() - {own})
    placeholders = [f"recovery/.{chunk}.json.zst.icloud" for chunk in (other, own)]
    for name in placeholders:
        (archive / name).write_text("in the cloud")

    removal = remove_papers(archive, "june.md")

    assert (removal.stray_copies, removal.kept_copies) == ((placeholders[1],), ())
    assert [(archive / name).exists() for name in placeholders] == [True, False]


@pytest.mark.parametrize(("name", "has_chunks"), [("papers/june.md", True), ("june.md", False), ("hash", False)])
def test_a_paper_that_a_backup_brought_back_can_be_removed_again(synced, tmp_path, name, has_chunks):
    backup = shutil.copytree(synced, tmp_path / "backup")
    [paper] = remove_papers(synced, "june.md").papers
    for folder in [""] if has_chunks else ["packs", "corrections", "answers"]:
        shutil.copytree(backup / folder, synced / folder, dirs_exist_ok=True)

    [again] = remove_papers(synced, paper.pack if name == "hash" else name).papers

    assert (again.pack, again.name) == (paper.pack, "june.md")
    assert not folders_with_secret(synced)
    assert rows_of(synced, "select distinct file from decisions") == ["other.md"]


def test_copies_in_another_folder_are_named_and_kept(synced):
    for folder in ("cache", "corrections", "packs", "tables"):
        shutil.copytree(synced / folder, synced / "backup" / folder)
    copies = every_file(synced / "backup")
    other = remove_papers(synced, "other.md", dry_run=True).papers[0].pack

    result = run("remove", synced, "june.md", "--yes")

    assert every_file(synced / "backup") == copies
    assert [path.name in result.output for path in copies] == [other not in path.name for path in copies]
    assert "Removed, but the text may still be in" in result.output


@pytest.mark.sample(every=3)
@pytest.mark.parametrize("source", MEETINGS)
def test_the_archive_is_as_if_it_never_had_the_paper(source, archive, tmp_path):
    add(archive, MEETINGS)
    remove_papers(archive, source.removeprefix("/"))
    add(tmp_path / "without", {other: text for other, text in MEETINGS.items() if other != source})
    assert_same(archive, tmp_path / "without")


def test_the_last_paper_leaves_an_empty_archive(tmp_path, monkeypatch):
    monkeypatch.setenv("XDG_CACHE_HOME", str(tmp_path))
    remote = f"memory://{tmp_path.name}"
    add(remote, {"/june.md": WITHDRAWN})
    assert hits(f"{remote}/", SECRET)
    index = index_file.index_path(open_store(remote))
    assert index.exists()
    remove_papers(remote, "june.md")
    assert not any(content(remote).values())
    assert not index.exists()


def test_nothing_changes_without_one_paper_for_each_name_and_consent(archive):
    add(archive, MEETINGS)
    before = every_file(archive)
    for name, message in {"july.md": "no paper", "": "no paper", "ier.md": "no paper", "minutes.md": "several"}.items():
        result = run("remove", archive, "draft.md", name, "--yes")
        assert (result.exit_code, message in result.output) == (2, True)
    for answer in ("n\n", "\n", ""):
        result = run("remove", archive, "draft.md", input=answer)
        assert (result.exit_code, "Nothing was removed" in result.output) == (1, True)
    assert [file.source for file in remove_papers(archive, "draft.md", dry_run=True).files] == ["/a/draft.md"]
    with pytest.raises(UsageError, match="No paper was named"):
        remove_papers(archive, [])
    assert every_file(archive) == before
    with lock.locked(open_store(archive)), pytest.raises(UsageError, match="Another run"):
        remove_papers(archive, "draft.md")


def test_a_hash_removes_only_the_version_that_was_saved_over(batch, archive):
    batch({"june.md": WITHDRAWN})
    batch({"june.md": DRAFT})
    (earlier,) = remove_papers(archive, "june.md", dry_run=True).earlier_versions
    remove_papers(archive, earlier.pack[:12])
    assert not folders_with_secret(archive)
    assert batch().skipped == 1


def test_earlier_versions_are_followed_through_a_move_but_other_papers_stay(batch, archive, papers):
    batch({"download.md": OTHER})
    batch({"download.md": WITHDRAWN, "other.md": OTHER})
    (papers / "download.md").rename(papers / "june.md")
    batch()
    batch({"june.md": DRAFT})
    assert [file.name for file in remove_papers(archive, "june.md").kept] == ["other.md"]
    assert not folders_with_secret(archive)
    assert rows_of(archive, "select text from resolutions") == ["that the tender be let."]


def test_a_paper_that_a_killed_run_did_not_commit(archive, papers):
    (papers / "june.md").write_text(WITHDRAWN, "utf8")
    parse_job(Job("0", str(papers / "june.md"), "june.md", None), Setup(open_store(archive, create=True), "1"))
    assert folders_with_secret(archive) == {"packs"}
    remove_papers(archive, "june.md")
    assert not folders_with_secret(archive)
    assert not list(archive.glob("staging/*"))


class Killed(BaseException):
    pass


def after_each_change(monkeypatch, call):
    """Call a function with the name of each file that an archive has written or deleted."""

    def watched(change):
        def change_and_call(store, name, *data, **options):
            change(store, name, *data, **options)
            call(name)

        return change_and_call

    monkeypatch.setattr(Store, "write", watched(Store.write))
    monkeypatch.setattr(Store, "remove", watched(Store.remove))


@pytest.mark.release
def test_a_removal_that_is_killed_at_any_point_can_be_repeated(archive, tmp_path, monkeypatch):
    monkeypatch.setattr(lock, "_TAKEOVER_SECONDS", 0)
    add(archive, {source: MEETINGS[source] for source in ("/a/agenda.md", "/a/draft.md")} | {"/a/june.md": WITHDRAWN})
    assert hits(archive, SECRET)
    states = []
    steps = count()

    def keep_state(name):
        is_like_the_last = name.startswith("tables/") and not name.startswith("tables/files/")
        if (archive / "removing.json").exists() and not is_like_the_last:
            states.append(shutil.copytree(archive, tmp_path / str(next(steps)), ignore=shutil.ignore_patterns("lock")))

    with monkeypatch.context() as patch:
        after_each_change(patch, keep_state)
        remove_papers(archive, "june.md")
    assert len(states) > 15
    for state in states:
        with agendaparse.open_archive(state) as opened:
            sizes = {name: len(table) for name, table in dict(opened.tables).items()}
            assert sizes["agenda_items"] == 3
            assert len(opened.tables.decisions.named("text", "frozen")) >= 1
        remove_papers(state, "june.md")
        assert not folders_with_secret(state)
        assert_same(state, archive)


def test_an_interrupted_removal_of_a_paper_with_an_earlier_version_can_be_finished(archive, monkeypatch):
    def kill(name):
        if name.startswith("packs/"):  # the versions can no longer be compared
            raise Killed

    add(archive, {"/june.md": WITHDRAWN})
    add(archive, {"/june.md": WITHDRAWN.replace("evicted", "warned")})
    monkeypatch.setattr(lock, "_TAKEOVER_SECONDS", 0)
    with monkeypatch.context() as patch:
        after_each_change(patch, kill)
        with pytest.raises(Killed):
            remove_papers(archive, "june.md")
    assert len(remove_papers(archive, "june.md").earlier_versions) == 1
    assert not folders_with_secret(archive)
    assert not unfinished_removals(open_store(archive))


@pytest.mark.usefixtures("shared_workers")
def test_batch_names_an_interrupted_removal(batch, archive, papers, monkeypatch):
    def kill(name):
        if name.startswith("manifests/"):
            raise Killed

    batch({"june.md": WITHDRAWN})
    monkeypatch.setattr(lock, "_TAKEOVER_SECONDS", 0)
    with monkeypatch.context() as patch:
        after_each_change(patch, kill)
        with pytest.raises(Killed):
            remove_papers(archive, "june.md")
    assert "a removal was interrupted" in run("batch", papers, "--out", archive, "--no-ocr").output


@pytest.mark.usefixtures("shared_workers")
def test_batch_names_the_papers_that_have_gone_and_keeps_them(batch, archive, papers):
    with zipfile.ZipFile(papers / "old.zip", "w") as packed:
        packed.writestr("zipped.md", agenda("Pier"))
    assert not batch({"a/june.md": WITHDRAWN, "a/draft.md": DRAFT, "ab/other.md": OTHER, "README.md": "Notes"}).gone
    (papers / "a/draft.md").rename(papers / "a/moved.md")
    for name in ("a/june.md", "ab/other.md", "README.md", "old.zip"):
        (papers / name).unlink()
    assert batch(sources=papers / "a").gone == (str(papers / "a/june.md"),)
    output = run("batch", papers, "--out", archive, "--no-ocr").output
    assert all(words in output for words in ("archive: 3 papers", "other.md", "zipped.md", "agendaparse remove"))
    assert hits(archive, SECRET)
    remove_papers(archive, batch().gone)
    assert not batch().gone
    shutil.rmtree(papers)
    assert not batch().gone  # a folder that cannot be read may only be unmounted


@pytest.mark.parametrize("has_markers", [True, False])
def test_the_requests_about_an_email_go_with_it(batch, archive, has_markers):
    mail = EmailMessage()
    mail["From"] = "clerk@example.org"
    mail["To"] = "members@example.org"
    mail["Subject"] = "Minutes"
    mail.set_content(f"Please do not forward these to {SECRET}.")
    for name, text in {"june.md": WITHDRAWN, "other.md": OTHER}.items():
        mail.add_attachment(text.encode(), maintype="text", subtype="markdown", filename=name)
    batch({"june.eml": mail.as_string()}, model="manual")
    assert "answers" in folders_with_secret(archive)
    if not has_markers:
        shutil.rmtree(archive / "enclosed")
    remove_papers(archive, "june.eml")
    assert not folders_with_secret(archive)


def test_the_requests_about_the_attachments_of_another_old_email_stay(batch, archive):
    for name, text in {"june.eml": WITHDRAWN, "other.eml": OTHER}.items():
        mail = EmailMessage()
        mail["From"] = "clerk@example.org"
        mail["To"] = "members@example.org"
        mail["Subject"] = "Minutes"
        mail.set_content("See attached.")
        mail.add_attachment(text.encode(), maintype="text", subtype="markdown", filename="minutes.md")
        batch({name: mail.as_string()}, model="manual")
    shutil.rmtree(archive / "enclosed")
    remove_papers(archive, "other.eml")
    assert "answers" in folders_with_secret(archive)


def covered_minutes(note):
    mail = EmailMessage()
    mail["To"] = "members@example.org"
    mail.set_content(note)
    mail.add_attachment(OTHER.encode(), maintype="text", subtype="markdown", filename="minutes.md")
    return mail.as_string()


@pytest.mark.parametrize(("has_markers", "has_source"), [(True, False), (False, True), (False, False)])
def test_the_answers_about_other_papers_outlive_an_email(batch, archive, papers, has_markers, has_source):
    batch({"other.eml": covered_minutes("Please read these before the meeting.")}, model="manual")
    (archive / "answers" / f"{'a' * 20}-paper1.stored.json").write_text("{}")  # copied in before its paper
    before = every_file(archive / "answers")
    batch({"june.eml": covered_minutes(f"Please do not forward these to {SECRET}.")}, model="manual")
    if not has_markers:
        shutil.rmtree(archive / "enclosed")
    if not has_source:
        (papers / "june.eml").unlink()
    output = run("remove", str(archive), "june.eml", "--yes").output
    after = every_file(archive / "answers")
    assert before.items() <= after.items()
    left = after.keys() - before.keys()
    assert bool(left) == (not has_markers and not has_source)
    assert all(path.name in output for path in left)


def test_a_plan_reads_each_email_and_result_once(batch, archive, papers, monkeypatch):
    batch({f"{month}.eml": covered_minutes(f"These are for {month}.") for month in ("may", "june", "july")})
    (papers / "june.eml").unlink()
    monkeypatch.setattr(traces, "open_mail", Mock(wraps=traces.open_mail))
    monkeypatch.setattr(Store, "read_pack", Mock(wraps=open_store(archive).read_pack))
    plan_removal(open_store(archive), ["may.eml", "june.eml"])
    assert traces.open_mail.call_count == 2
    assert Store.read_pack.call_count == 3 + 3  # for what they enclose, and to describe them


def test_an_answer_about_pages_is_not_about_a_covering_note(batch, archive, papers):
    batch({"june.eml": covered_minutes("Please read these.")})
    (papers / "june.eml").unlink()
    store = open_store(archive)
    keys = ["paper1", "p1-1-starts", "p1-2", "p1-20-part2", "p1-20-excerpt"]
    paths = [f"answers/{index:020}-{key}.stored.json" for index, key in enumerate(keys)]
    for path in paths:
        store.write(path, b"{}")
    assert list(plan_removal(store, ["june.eml"]).unidentified) == paths[:2]


@pytest.mark.skipif(sys.platform == "win32", reason="symbolic links need a privilege")
def test_a_path_may_lead_through_a_symbolic_link(batch, archive, papers, tmp_path):
    batch({"june.md": WITHDRAWN, "other.md": OTHER})
    (tmp_path / "link").symlink_to(papers)
    (papers / "june.md").unlink()
    remove_papers(archive, str(tmp_path / "link" / "june.md"))
    assert not folders_with_secret(archive)


def test_a_paper_has_gone_although_its_copy_was_saved_over(batch, papers):
    batch({"june.md": WITHDRAWN, "latest.md": WITHDRAWN})
    (papers / "june.md").unlink()
    assert batch({"latest.md": OTHER}).gone == (str(papers / "june.md"),)


LETTER = "# Letter from a resident\n\nThe hedge beside the house of Mr Quoxford has not been cut for three years.\n"


@pytest.mark.sample(every=3)
@pytest.mark.parametrize(
    ("earlier", "later"),
    [
        (minutes(DECISIONS, day=18), DRAFT),
        *(
            pytest.param(*papers, marks=pytest.mark.extended)
            for papers in [
                (DRAFT.replace("Cabinet", "Audit Committee"), DRAFT),
                (agenda(*DECISIONS), DRAFT),
                (agenda("Lido Fees") + "\n" + MEETINGS["/a/lido.md"], agenda("Lido Fees")),
                (report("Pier Repairs", "it be noted"), report("Lido Fees", "it be noted")),
                (LETTER.replace("Mr Quoxford", "Ms Teal"), LETTER),
                (DRAFT, "%PDF-1.7 cut short"),
            ]
        ),
    ],
    ids=["date", "committee", "kind", "pack", "title", "undated", "unreadable"],
)
def test_a_different_paper_that_had_the_name_stays(batch, archive, earlier, later):
    batch({"latest.md": earlier})
    before = rows_of(archive, "select pack from files")
    batch({"latest.md": later})
    removal = remove_papers(archive, "latest.md")
    assert [file.pack for file in removal.namesakes] == rows_of(archive, "select pack from files") == before


def test_the_list_has_the_meeting_the_title_and_the_pack_that_keeps_the_text(archive):
    lido = MEETINGS["/a/lido.md"]
    add(archive, {"/a/lido.md": lido, "/a/pack.md": f"{agenda('Lido Fees')}\n{lido}", "/b/minutes.md": OTHER})
    output = run("remove", archive, "lido.md", input="n\n").output
    assert "Cabinet, 2030-06-04: Lido Fees" in output
    assert "of the text: /a/pack.md" in output
    assert "minutes.md" not in output


def test_an_email_and_its_attachment_keep_each_others_text(batch, archive):
    mail = EmailMessage()
    mail["To"] = "members@example.org"
    mail.set_content("See attached.")
    for name, text in {"letter.md": LETTER, "other.md": OTHER}.items():
        mail.add_attachment(text.encode(), maintype="text", subtype="markdown", filename=name)
    batch({"june.eml": mail.as_string(), "letter.md": LETTER})
    for removed, holder in [("letter.md", "june.eml"), ("june.eml", "letter.md")]:
        assert [file.name for file in remove_papers(archive, removed, dry_run=True).still_in] == [holder]


def test_an_open_archive_asks_to_be_refreshed(archive):
    add(archive, {"/june.md": WITHDRAWN, "/other.md": OTHER})
    with agendaparse.open_archive(archive) as opened:
        uses = [
            lambda: opened.tables.minutes.rows(),
            lambda: list(opened.tables.minutes.batches()),
            lambda: opened.sql("from minutes").fetchall(),
            lambda: opened.search("pier"),
            lambda: list(opened.packs()),
        ]
        assert all(use() for use in uses)
        remove_papers(archive, "june.md")
        for use in uses:
            with pytest.raises(agendaparse.SourceError, match="removed since"):
                use()
        opened.refresh()
        assert all(use() for use in uses)
