"""Scans git for personal data: the whole history, the commits of a push, or the staging area."""

from __future__ import annotations

from collections.abc import Callable, Container, Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field, replace
from functools import cache, partial
from pathlib import Path
from tempfile import TemporaryDirectory

from generator.core.config.county_config import load_config
from generator.core.config.engine_version import LOCK
from generator.core.config.folder_names import in_own_folder
from generator.core.git.cat_file import BlobReader
from generator.core.git.filters import filtered_paths, is_pointer
from generator.core.git.queries import (
    AddedBlob,
    GitMessage,
    files_before,
    files_beside,
    folder_before,
    list_all_blobs,
    list_changes,
    list_commits,
    list_files_at,
    list_messages,
    list_named_files,
    list_refs,
    list_staged,
    parents_of,
    refs_without,
    resolve_commit,
)
from generator.core.git.run_git import git_output
from generator.core.language import _
from generator.core.system.shown_names import printable
from generator.core.values.finding import SetupError, Severity
from generator.core.values.manifest import NAME as MANIFEST
from generator.core.values.publication_log import NAME as LOG
from generator.core.values.size_limits import scan_limit
from generator.privacy.allowlist import FILE, Allowlist, load_allowances
from generator.privacy.county_context import NAMES, SETTINGS, CountyContext, read_county_context
from generator.privacy.extractors.extract import read_file
from generator.privacy.extractors.titles import name_title
from generator.privacy.leaks import COMMIT_MESSAGE, LISTED_NAME, Leak
from generator.privacy.scan.admission.admit_file import Admission
from generator.privacy.scan.admission.county_layout import SCHEMAS, CountyLayout, is_setup
from generator.privacy.scan.leak_scanner import LeakScanner
from generator.privacy.scan.refused_files import filter_refusal, refusals
from generator.privacy.scan.scan_message import message_pieces, names_listed_person
from generator.privacy.scan.shipped_schemas import is_shipped_schema
from generator.privacy.scan.stored_names import (
    IsNew,
    always_new,
    is_part_of_same_record,
    never_new,
    new_against,
)
from generator.privacy.scan.tally import Tally
from generator.read.folders.stored_files import COMMITMENT_SUFFIX
from generator.read.formats.exceeded_limits import exceeds_limits
from generator.read.formats.text_piece import OVER_LIMIT, ReadingLimits, joined, with_location

_SHORT_HASH = 7
# With more files than this, scanning them twice would cost more than reading the context first.
_FEW_FILES = 50
_REF = "ref-name"
_EVERYTHING = ("--all",)
# Whether a commit is being pushed or made now, and is not yet stored history; "" is the one about to be made.
_IsIncoming = Callable[[str], bool]


@dataclass(frozen=True, slots=True)
class _Additions:
    """The files and messages to scan; ``scanned_logs`` holds the part of each log that was scanned before."""

    root: Path
    changes: Sequence[AddedBlob]
    messages: Sequence[GitMessage] = ()
    scanned_logs: Mapping[str, bytes] = field(default_factory=dict)
    is_coming: _IsIncoming = never_new
    # The staged paths that pass through a filter. Their blobs may hide the content, which is read from disk.
    filtered: Container[str] = ()


def scan_history(root: Path, *, tally: Tally | None = None) -> Iterator[Leak]:
    """Yield the leaks in the whole history of the repository at ``root``.

    Each version of a file is read once, and reported at the first commit that held it. All file names, commit
    messages, and names of branches and tags are scanned too.
    """
    changes = list_changes(root, _EVERYTHING)
    committed = {change.blob for change in changes}
    # A ref may point at a file or a folder without any commit.
    changes += [AddedBlob("", blob, path) for blob, path in list_all_blobs(root) if blob not in committed]
    context_files = [change for change in changes if change.path.rpartition("/")[2] in NAMES]
    versions = ((change.path, content) for change, content in _contents(root, context_files))
    scanner = LeakScanner(read_county_context(versions).offices)
    head = resolve_commit(root, "HEAD")
    roots = _county_context(root, head).roots if head else ()
    yield from (leak for _change, leak in _refused_files(root, changes, head or ""))
    yield from _scan_files(
        _Additions(root, changes), scanner, CountyContext(frozenset(), roots), tally or Tally()
    )
    messages = list(list_messages(root, _EVERYTHING))
    yield from _scan_messages(messages, scanner, "commit", COMMIT_MESSAGE)
    yield from _listed_names_in_messages(_Additions(root, changes, messages), "--branches")
    yield from _scan_messages(list_refs(root), scanner, "ref", _REF)


def scan_range(
    root: Path, pushed: str, *, tally: Tally | None = None, is_push: bool = False
) -> Iterator[Leak]:
    """Yield the leaks in all commits and messages of the range ``pushed``, written "old..new".

    Where the old commit is unknown (a new or rewritten branch), the range is every commit that no other ref
    holds. Where a publication log only grew, only its new lines are read. With ``is_push``, a name that can
    be masked is an error in the commits that no other ref holds. The first push of a history is stored text,
    and so is a built site, whose pages repeat the records and the program's own words.
    """
    old, separator, new = pushed.rpartition("..")
    # Git reports a deleted branch with an id of zeros.
    if new and not new.strip("0"):
        return
    tip = resolve_commit(root, new or "HEAD")
    if tip is None:
        raise SetupError(_("There is no commit “{name}” in this repository").format(name=new))
    base = resolve_commit(root, old) if separator and old.strip("0.") else None
    excluded = [base] if base else refs_without(root, tip)
    revisions = [tip, *(f"^{commit}" for commit in excluded)]
    changes = list_changes(root, revisions)
    scanned_logs = _logs_at(root, base, changes) if base else {}

    @cache
    def coming() -> frozenset[str]:
        if _is_built_site(root, tip):
            return frozenset()
        known = {*excluded, *refs_without(root, tip)}
        return list_commits(root, [tip, *(f"^{commit}" for commit in known)]) if known else frozenset()

    messages = list(list_messages(root, revisions))
    additions = _Additions(
        root, changes, messages, scanned_logs, lambda commit: is_push and commit in coming()
    )
    yield from _scan_additions(additions, tip, tally or Tally())
    if is_push:
        yield from _listed_names_in_messages(additions, tip)


def _is_built_site(root: Path, commit: str) -> bool:
    """Return whether ``commit`` has a published site instead of a county's files."""
    if not any(list_files_at(root, commit, MANIFEST)):
        return False
    return not any(list_named_files(root, commit, NAMES))


def _listed_names_in_messages(additions: _Additions, tip: str) -> Iterator[Leak]:
    """Yield a leak for each message that names a person on a list; a warning if it is public already."""
    root = additions.root
    changed: dict[str, set[str]] = {}
    for change in additions.changes:
        if change.path.endswith(COMMITMENT_SUFFIX):
            parts = in_own_folder(change.path).removesuffix(COMMITMENT_SUFFIX).split("/")
            # A changed commitment (the public fingerprint of a private list) names its list:
            # township/village/item/stem.
            changed.setdefault(change.commit, set()).add("/".join(parts[-4:]))
    # One search for all messages together clears nearly every push, and a long history too.
    everything = [message.text for message in additions.messages]
    if not names_listed_person(everything, root, set().union(*changed.values())):
        return
    unsent = _unsent_commits(root, tip)
    for message in additions.messages:
        if names_listed_person([message.text], root, changed.get(message.commit, ())):
            severity = Severity.ERROR if message.commit in unsent else Severity.WARNING
            where = joined(_location("commit", message.commit) or "commit", COMMIT_MESSAGE)
            yield Leak("", LISTED_NAME, severity, where=where)


def _unsent_commits(root: Path, tip: str) -> frozenset[str]:
    """Return the commits up to ``tip`` that no remote has or, on a server, that the server lacks."""
    if git_output(root, "config", "--type=bool", "core.bare", in_hook=True) != "true":
        return list_commits(root, [tip, "--not", "--remotes"])
    # An empty server receives a history that may be public elsewhere.
    return list_commits(root, [tip, "--not", "--all"]) if resolve_commit(root, "HEAD") else frozenset()


def scan_staged(root: Path, *, tally: Tally | None = None) -> Iterator[Leak]:
    """Yield the leaks in the next commit, read from the staging area."""
    changes = list_staged(root)
    filtered = filtered_paths(root, (change.path for change in changes), in_hook=True)
    additions = _Additions(root, changes, is_coming=always_new, filtered=filtered)
    yield from _scan_additions(additions, "", tally or Tally())
    if registers := [change for change in changes if change.path.endswith("/publications.csv")]:
        yield from _new_listed_names(root, registers)


def _new_listed_names(root: Path, registers: Sequence[AddedBlob]) -> Iterator[Leak]:
    """Yield an error for each new note that names a person on a list; the schemas are read only for one."""
    from generator.privacy.scan.listed_names import listed_name_leaks, notes_in

    config_of = cache(load_config)
    for change, content in _contents(root, registers):
        before = (earlier for _path, earlier in _replaced_by(root, change))
        stored = [cells for earlier in before for _line, cells in notes_in(earlier)]
        notes = [row for row in notes_in(content) if row[1] not in stored]
        path = root / change.path
        county = next((folder for folder in path.parents if (folder / SETTINGS).is_file()), None)
        if notes and county:
            # A county that cannot be loaded must still be able to commit its repair.
            with suppress(SetupError):
                config = config_of(county)
                folder = "/".join(path.parts[-3:-1])
                yield from listed_name_leaks(notes, printable(change.path), folder, config, Severity.ERROR)


def _scan_additions(additions: _Additions, commit: str, tally: Tally) -> Iterator[Leak]:
    """Yield the leaks in new files and messages; read the county's context at ``commit`` only if needed.

    Gathering the context means reading every village.yaml. The context only excuses leaks (office phones, and
    files that are not records), so a change that is clean without it is also clean with it.
    """

    def scan(context: CountyContext, counts: Tally) -> Iterator[Leak]:
        scanner = LeakScanner(context.offices)
        yield from _scan_files(additions, scanner, context, counts)
        yield from _scan_messages(additions.messages, scanner, "commit", COMMIT_MESSAGE, additions.is_coming)

    refused = list(
        _refused_files(additions.root, additions.changes, commit, additions.is_coming, additions.filtered)
    )
    yield from (leak for _change, leak in refused)
    unscanned = {change for change, leak in refused if leak.where == OVER_LIMIT}
    additions = replace(
        additions, changes=[change for change in additions.changes if change not in unscanned]
    )
    if len(additions.changes) <= _FEW_FILES:
        trial = Tally()
        # The strictest context: no number is an office's, and every file is a record.
        if not list(scan(CountyContext(frozenset(), ("",)), trial)):
            tally.files += trial.files
            tally.unseen += trial.unseen
            return
    yield from scan(_county_context(additions.root, commit), tally)


def _refused_files(
    root: Path,
    changes: Sequence[AddedBlob],
    commit: str,
    is_coming: _IsIncoming = never_new,
    filtered: Container[str] = (),
) -> Iterator[tuple[AddedBlob, Leak]]:
    """Yield the files among ``changes`` that may not be public, by the settings and schemas at ``commit``."""
    if not changes:
        return
    all_files = cache(lambda: dict(list_files_at(root, commit)))
    files = dict(list_files_at(root, commit, SETTINGS, LOCK, SCHEMAS))
    if SETTINGS not in files:  # the county may be a folder of the repository
        files = all_files()
    setup = {path: blob for path, blob in files.items() if is_setup(path)}
    if not setup:
        return
    with BlobReader(root, in_hook=True) as reader:

        def read(path: str) -> bytes:
            blob = all_files().get(path)
            return (reader.read(blob) or b"") if blob else b""

        contents = (content or b"" for content in reader.read_all(setup.values()))
        admission = Admission(CountyLayout(zip(setup, contents, strict=True)), read, all_files)
        for change in changes:
            earlier = partial(_replaced_by, root, change) if is_coming(change.commit) else None
            content = reader.read(change.blob) or b""
            # A staged record can still be split. One that is committed already has to be scanned.
            is_staged = earlier and not change.commit
            if (
                is_staged
                and admission.is_limited(change.path)
                and _newly_exceeds_limits(root, change, content)
            ):
                yield change, LeakScanner().refuse_over_limit(printable(change.path))
                continue
            is_filtered = change.path in filtered or is_pointer(content)
            if is_filtered and earlier and admission.must_be_unfiltered(change.path):
                leaks = [filter_refusal(change.path)]
            else:
                leaks = list(refusals(admission, change.path, content, earlier))
            for leak in leaks:
                yield change, leak._replace(where=_location("commit", change.commit))


def _newly_exceeds_limits(root: Path, change: AddedBlob, content: bytes) -> bool:
    """Return whether a file exceeds a size limit. A stored file that does so may still be moved or masked."""
    if not exceeds_limits(change.path, content):
        return False
    return not any(exceeds_limits(*earlier) for earlier in _replaced_by(root, change))


def allowances_at(root: Path, commit: str) -> Allowlist:
    """Return the allowlist in ``commit``: a server's bare repository has no files to read it from."""
    tip = resolve_commit(root, commit)
    name = FILE.rpartition("/")[2]
    files = list_named_files(root, tip, (name,)) if tip else ()
    blobs = [blob for path, blob in files if path.endswith(FILE)]
    with TemporaryDirectory() as folder:
        for content in _bytes_of(root, blobs[:1]):
            if content is None:
                continue
            path = Path(folder, FILE)
            path.parent.mkdir()
            path.write_bytes(content)
        return load_allowances(Path(folder))


def _county_context(root: Path, commit: str) -> CountyContext:
    context_files = [AddedBlob(commit, blob, path) for path, blob in list_named_files(root, commit, NAMES)]
    return read_county_context((change.path, content) for change, content in _contents(root, context_files))


def _contents(root: Path, changes: Iterable[AddedBlob]) -> Iterator[tuple[AddedBlob, bytes]]:
    return ((change, content) for change, content in _opened(root, changes) if isinstance(content, bytes))


def _opened(root: Path, changes: Iterable[AddedBlob]) -> Iterator[tuple[AddedBlob, bytes | int]]:
    """Yield each blob once, with its bytes; with its size if it is too large to be opened.

    A blob is yielded again under a name that says something about its rows.
    """
    first: dict[tuple[str, str], AddedBlob] = {}
    for change in changes:
        first.setdefault((change.blob, name_title(change.path)), change)
    with BlobReader(root, in_hook=True) as reader:
        contents = reader.read_within((change.blob, scan_limit(change.path)) for change in first.values())
        for change, content in zip(first.values(), contents, strict=True):
            if content is not None:
                yield change, content


def _bytes_of(root: Path, blobs: Iterable[str]) -> Iterator[bytes | None]:
    with BlobReader(root, most=ReadingLimits().file_bytes, in_hook=True) as reader:
        yield from reader.read_all(blobs)


def _logs_at(root: Path, commit: str, changes: Iterable[AddedBlob]) -> dict[str, bytes]:
    """Return those of the publication logs among ``changes`` that ``commit`` holds, by their paths."""
    paths = sorted({change.path for change in changes if change.path.rpartition("/")[2] == LOG})
    # Git takes one name a line. A log that is left out here is scanned whole.
    paths = list(filter(str.isprintable, paths))
    contents = _bytes_of(root, [f"{commit}:{path}" for path in paths])
    return {path: content for path, content in zip(paths, contents, strict=True) if content}


def _blank_scanned_lines(content: bytes, scanned: bytes) -> bytes:
    """Blank the leading lines of ``content`` that equal ``scanned``, keeping the line numbers."""
    if not (scanned.endswith(b"\n") and content.startswith(scanned)):
        return content
    return b"\n" * scanned.count(b"\n") + content[len(scanned) :]


def _scan_files(
    additions: _Additions, scanner: LeakScanner, context: CountyContext, tally: Tally
) -> Iterator[Leak]:
    root = additions.root
    changes = additions.changes
    names: dict[str, AddedBlob] = {}
    for change in changes:
        names.setdefault(printable(change.path), change)
    for name, change in names.items():
        is_new = _new_in(root, change, additions.is_coming)
        yield from scanner.scan_name(name, _location("commit", change.commit), is_new)
    limits = ReadingLimits()
    for change, stored in _opened(root, changes):
        content = _unfiltered(root / change.path, stored) if change.path in additions.filtered else stored
        name = printable(change.path)
        location = _location("commit", change.commit)
        if isinstance(content, int):
            leaks = [scanner.refuse_unopened(name, location)]
        elif is_shipped_schema(name, content):
            leaks = []
        else:
            scanned = additions.scanned_logs.get(change.path, b"")
            extracted = read_file(name, _blank_scanned_lines(content, scanned), limits)
            leaks = scanner.scan(
                name,
                with_location(location, extracted) if location else extracted,
                is_content=context.holds(name),
                is_new=_new_in(root, change, additions.is_coming),
            )
        tally.count(leaks)
        yield from leaks
    tally.unseen += scanner.unseen
    yield from scanner.scan_mask_styles()


def _unfiltered(file: Path, stored: bytes | int) -> bytes | int:
    """Return the bytes of a staged file on disk, or its size if it is too large; else what git ``stored``."""
    if file.is_symlink() or not file.is_file():
        return stored
    size = file.stat().st_size
    return size if size > scan_limit(file.name) else file.read_bytes()


def _new_in(root: Path, change: AddedBlob, is_coming: _IsIncoming) -> IsNew:
    is_new = new_against(partial(_replaced_by, root, change))
    return lambda text: is_coming(change.commit) and is_new(text)


def _replaced_by(root: Path, change: AddedBlob) -> Iterator[tuple[str, bytes]]:
    """Yield the paths and bytes of the files whose rows a change may have, and of its existing folder."""
    parents = parents_of(root, change)
    parts = (
        file for file in files_beside(root, change, parents) if is_part_of_same_record(change.path, file[0])
    )
    files = list(dict.fromkeys((*files_before(root, change, parents), *parts)))
    contents = _bytes_of(root, [blob for _path, blob in files])
    for (path, _blob), content in zip(files, contents, strict=True):
        yield printable(path), content or b""
    yield printable(folder_before(root, change, parents)), b""


def _scan_messages(
    messages: Iterable[GitMessage],
    scanner: LeakScanner,
    object_type: str,
    kind: str,
    is_coming: _IsIncoming = never_new,
) -> Iterator[Leak]:
    for message in messages:
        location = joined(_location(object_type, message.commit) or object_type, kind)
        is_new = partial(_is_new_message, message.commit, is_coming)
        yield from scanner.scan("", message_pieces(message.text, location), is_content=False, is_new=is_new)


def _is_new_message(commit: str, is_coming: _IsIncoming, _text: str) -> bool:
    return is_coming(commit)


def _location(object_type: str, commit: str) -> str | None:
    return f"{object_type}:{commit[:_SHORT_HASH]}" if commit else None
