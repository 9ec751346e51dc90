"""Lists reviewers, unlocks their keys on this machine, and enrols new ones."""

from __future__ import annotations

import re
import secrets
from collections.abc import Callable, Iterable, Iterator, Sequence
from contextlib import contextmanager
from datetime import datetime, timedelta
from pathlib import Path

from generator._internal.config.people import (
    EVERYWHERE,
    FILE,
    Person,
    folders_without_permission,
    is_place,
    people_in,
    with_person,
)
from generator._internal.desk.submissions.privacy_check import reject_personal_data, validate_role
from generator._internal.desk.submissions.record_roots import RecordRoots
from generator._internal.desk.submissions.submission import Reviewer
from generator._internal.desk.sync.review_signatures import SIGNERS
from generator._internal.git.repository import CommitAuthor, GitRefusedError, Repository, damaged_key_error
from generator._internal.messages import _
from generator._internal.model.finding import SetupError
from generator._internal.programs.locked_keys import (
    DamagedKeyError,
    UnlockedKey,
    WrongPassphraseError,
    make_locked_key,
    unlock,
)
from generator._internal.records.find_files import walk_county

_MIN_PASSPHRASE, _MAX_PASSPHRASE = 8, 200
_MAX_ATTEMPTS, _LOCKOUT = 5, timedelta(minutes=1)


class FailedAttempts:
    """Counts wrong passphrases: five in a row block a reviewer's key for a minute."""

    def __init__(self) -> None:
        self._failures: dict[str, tuple[int, datetime]] = {}

    def check(self, name: str, moment: datetime) -> None:
        """Raise GitRefusedError while the key of ``name`` is blocked."""
        count, last = self._failures.get(name, (0, moment))
        if count >= _MAX_ATTEMPTS and moment - last < _LOCKOUT:
            raise GitRefusedError(_("口令连错 {count} 次，请过一分钟再试").format(count=_MAX_ATTEMPTS))
        if count >= _MAX_ATTEMPTS:
            self._failures.pop(name, None)

    def wrong(self, name: str, moment: datetime) -> GitRefusedError:
        """Count a wrong passphrase and return the error to raise."""
        count = self._failures.get(name, (0, moment))[0] + 1
        self._failures[name] = (count, moment)
        left = _MAX_ATTEMPTS - count
        if left <= 0:
            return GitRefusedError(_("口令连错 {count} 次，请过一分钟再试").format(count=_MAX_ATTEMPTS))
        return GitRefusedError(_("口令不对，没有签署。还可以试 {count} 次").format(count=left))

    def right(self, name: str) -> None:
        """Reset the count after a correct passphrase."""
        self._failures.pop(name, None)


class Reviewers:
    """The reviewers of a county as its main branch lists them, and the keys that ``home_folder`` keeps."""

    def __init__(self, record_roots: RecordRoots, home_folder: Path) -> None:
        self._record_roots, self._keys = record_roots, home_folder / "keys"
        self._attempts = FailedAttempts()

    def people(self) -> tuple[Person, ...]:
        """Return the reviewers listed on the main branch; raises SetupError for a broken list."""
        return read_people(self._record_roots.main_repository, self._repository_path(FILE))

    def reviewers(self) -> list[Reviewer]:
        """Return the reviewers, noting for each whether their key is on this machine."""
        return [
            Reviewer(person.name, person.role, person.places, self._key_path(person.name).is_file())
            for person in self.people()
        ]

    def signers(self, commit: str) -> bytes:
        """Return the list of allowed signers that ``commit`` holds."""
        return (
            self._record_roots.main_repository.read([f"{commit}:{self._repository_path(SIGNERS)}"])[0] or b""
        )

    def require(self, name: str, folders: Iterable[str]) -> Person:
        """Return the reviewer ``name``, who must be listed for all ``folders`` and have a key here."""
        person = next((person for person in self.people() if person.name == name), None)
        if person is None:
            raise GitRefusedError(_("名单里没有审核人「{name}」，请先登记").format(name=name))
        outside = folders_without_permission(person.places, folders)
        if outside:
            raise GitRefusedError(
                _("{role}不负责{places}，不能审核这一份").format(
                    role=person.role, places="、".join(self._village_names(outside))
                )
            )
        if not self._key_path(name).is_file():
            raise GitRefusedError(
                _("这台电脑上没有{role}的签名密钥，请在登记时用的那台电脑上审核").format(role=person.role)
            )
        return person

    @contextmanager
    def opened(self, name: str, passphrase: str, moment: datetime) -> Iterator[UnlockedKey]:
        """Unlock the key of ``name`` for the block; raises GitRefusedError for a wrong passphrase."""
        self._attempts.check(name, moment)
        if not passphrase or not _is_typable(passphrase):
            raise self._attempts.wrong(name, moment)
        try:
            key = unlock(self._key_path(name), passphrase)
        except WrongPassphraseError:
            raise self._attempts.wrong(name, moment) from None
        except DamagedKeyError:
            raise damaged_key_error() from None
        self._attempts.right(name)
        yield key

    def enrol(self, role: str, scopes: Sequence[str], passphrase: str, moment: datetime) -> Reviewer:
        """Create a passphrase-protected key for a reviewer, and commit its public key."""
        role = validate_role(role)
        self._require_places(scopes)
        if not _MIN_PASSPHRASE <= len(passphrase) <= _MAX_PASSPHRASE or not _is_typable(passphrase):
            raise GitRefusedError(
                _("口令要 {shortest} 到 {longest} 个字符，不能有换行").format(
                    shortest=_MIN_PASSPHRASE, longest=_MAX_PASSPHRASE
                )
            )
        main_repository = self._record_roots.main_repository
        branch = main_repository.branch()
        files = [self._repository_path(FILE), self._repository_path(SIGNERS)]
        require_saved(main_repository, files)
        person = Person(self._new_name(scopes), role, tuple(dict.fromkeys(scopes)))
        key = self._key_path(person.name)
        public = make_locked_key(key, person.name, passphrase)
        try:
            old = _commit_reviewer(main_repository, branch, files, person, public, moment, self._record_roots)
        except BaseException:
            key.unlink(missing_ok=True)
            key.with_name(f"{key.name}.pub").unlink(missing_ok=True)
            raise
        main_repository.follow(files, old)
        return Reviewer(person.name, role, person.places, has_key=True)

    def _require_places(self, scopes: Sequence[str]) -> None:
        villages = walk_county(self._record_roots.open()).villages
        valid_places = {
            EVERYWHERE,
            *(v.folder for v in villages),
            *(v.township for v in villages if v.township),
        }
        if not scopes:
            raise GitRefusedError(_("请选这位审核人负责的村"))
        for scope in scopes:
            if not is_place(scope) or scope not in valid_places:
                raise GitRefusedError(_("没有「{place}」这个村或乡镇").format(place=scope))

    def _village_names(self, folders: Iterable[str]) -> list[str]:
        names = {v.folder: v.name for v in walk_county(self._record_roots.open()).villages}
        return sorted({names.get(folder, folder) for folder in folders})

    def _new_name(self, scopes: Sequence[str]) -> str:
        scope = scopes[0]
        file_stem = "county" if scope == EVERYWHERE else re.sub("[^a-z0-9]+", "-", scope).strip("-")[:50]
        taken = {person.name for person in self.people()}
        taken |= _principals(self.signers("HEAD"))
        # The suffix is random so that two machines enrolling at once do not give two keys one name.
        while (name := f"{file_stem}-{secrets.token_hex(2)}") in taken or self._key_path(name).exists():
            continue
        return name

    def _key_path(self, name: str) -> Path:
        return self._keys / name

    def _repository_path(self, file: str) -> str:
        return (
            (self._record_roots.root / file)
            .relative_to(self._record_roots.main_repository.repo_root)
            .as_posix()
        )


def require_saved(repository: Repository, files: Iterable[str], shown: Callable[[str], str] = str) -> None:
    """Raise GitRefusedError if any of ``files`` has uncommitted changes; ``shown`` formats its name."""
    dirty_paths = repository.dirty_paths(list(files))
    if dirty_paths:
        raise uncommitted_changes_error(map(shown, dirty_paths))


def uncommitted_changes_error(files: Iterable[str]) -> GitRefusedError:
    """Return the error that refuses to overwrite files with uncommitted changes."""
    return GitRefusedError(
        _(
            "这些文件在这台电脑上有没提交的改动，不能覆盖，什么也没有动。请管理员先提交或还原，再来办：{files}"
        ).format(files="、".join(files))
    )


def read_people(repository: Repository, name: str, commit: str = "HEAD") -> tuple[Person, ...]:
    """Return the reviewers that a commit lists; raises SetupError for a broken list."""
    content = repository.read([f"{commit}:{name}"])[0]
    return people_in(content) if content is not None else ()


def with_signer(before: bytes | None, name: str, public: str) -> bytes:
    """Return the allowed_signers file with one line appended."""
    text = before or b""
    end = b"\r\n" if b"\r\n" in text else b"\n"
    return (
        text
        + (b"" if not text or text.endswith(b"\n") else end)
        + (f'{name} namespaces="git" {public}'.encode() + end)
    )


def _commit_reviewer(
    main_repository: Repository,
    branch: str,
    files: Sequence[str],
    person: Person,
    public: str,
    moment: datetime,
    record_roots: RecordRoots,
) -> str:
    """Commit a new reviewer to the main branch, and return the previous tip."""
    text = f"{_('登记审核人')}：{person.role}\n\n{_('名称')}: {person.name}\n"
    for _try in range(_MAX_ATTEMPTS):
        tip = main_repository.tip(branch)
        people, signers = main_repository.read([f"{tip}:{name}" for name in files])
        after = with_person(people, person)
        try:
            is_listed = person in people_in(after)
        except SetupError:
            is_listed = False
        if not is_listed:
            raise GitRefusedError(_("{file} 的写法特别，不能自动加上，请管理员手工添加").format(file=FILE))
        contents = {files[0]: after, files[1]: with_signer(signers, person.name, public)}
        reject_personal_data(record_roots, {FILE: after}, text, moment.date())
        commit = main_repository.commit(
            tip, contents, text, CommitAuthor(person.role, moment), parents=(tip,)
        )
        if main_repository.move([(branch, commit, tip)], "enrol"):
            return tip
    raise GitRefusedError(_("没有登记上，另一个程序正在写这个仓库，请稍后再按一次"))


def _principals(signers: bytes) -> set[str]:
    lines = signers.decode("utf-8", "replace").split("\n")
    words = [line.split()[0] for line in lines if line.strip() and not line.startswith("#")]
    return {name for word in words for name in word.strip('"').split(",")}


def _is_typable(passphrase: str) -> bool:
    return all(ord(character) >= 32 and character != "\x7f" for character in passphrase)
