"""Witnesses: who signed a line, and when it was there, is proved or said not to be."""

from __future__ import annotations

import hashlib
from collections.abc import Iterator
from dataclasses import replace
from datetime import UTC, date, datetime, timedelta
from pathlib import Path

import pytest

from generator.core.git.ssh_signatures import Signer
from generator.core.values.finding import Finding
from generator.core.values.log_signatures import NAME, NAMESPACE, LogSignature, read_signatures
from generator.core.values.publication_log import NAME as LOG
from generator.core.values.publication_log import START, LogEntry, LogKind, read_log, timestamp_path
from generator.privacy.purge.purge_record import ALLOWED, PurgeRecord, write_record
from generator.publish.log.log_file import TimestampError, open_log, request_timestamp
from generator.publish.verify.verify_signatures import (
    predates_signing,
    unsigned_newest,
    verify_purges,
    verify_signatures,
    verify_timestamps,
)
from tests.support.git.repositories import Repo, allow, make_key
from tests.support.publish.authority import Authority
from tests.support.publish.log_entries import next_entry

pytestmark = pytest.mark.usefixtures("system_tools")

NOW = datetime.now(UTC).replace(microsecond=0)
ROLE = "县农经科"
OPTIONS = f'namespaces="{NAMESPACE}"'


def entries_at(*moments: datetime) -> list[LogEntry]:
    content = b""
    for number, moment in enumerate(moments):
        state = {"content/a.csv": f"{number:064x}"}
        day = date(2026, 11, 1)
        entry = next_entry(content, state, moment=moment, as_of=day, engine="1", site=START)
        content += entry.line() + b"\n"
    return read_log(content)[0]


@pytest.fixture
def key(tmp_path: Path) -> Path:
    return make_key(tmp_path)


@pytest.fixture
def allowed(tmp_path: Path, key: Path) -> Path:
    return allow(tmp_path / "allowed_signers", ROLE, key, OPTIONS)


def signed(entry: LogEntry, key: Path, namespace: str = NAMESPACE, name: str = ROLE) -> LogSignature:
    text = Signer(str(key), name).sign(entry.line(), namespace).decode()
    return LogSignature(entry.number, entry.digest, name, text)


def codes(findings: Iterator[Finding]) -> list[str]:
    return [finding.code for finding in findings]


def file_of(*signatures: LogSignature) -> bytes:
    return b"".join(signature.line() + b"\n" for signature in signatures)


def test_a_signature_that_holds_is_reported_with_the_line_and_the_signer(key: Path, allowed: Path):
    entries = entries_at(NOW, NOW)
    warnings: list[str] = []

    finding_codes = codes(
        verify_signatures(entries, file_of(*(signed(e, key) for e in entries)), allowed, warnings.append)
    )

    assert finding_codes == []
    assert warnings == [f"第 1 条：签名成立（{ROLE}）", f"第 2 条：签名成立（{ROLE}）"]


def test_a_signature_of_another_line_of_another_purpose_or_cut_short_does_not_hold(key: Path, allowed: Path):
    first, second = entries_at(NOW, NOW)
    moved = replace(signed(first, key), number=2, digest=second.digest)
    other = signed(first, key, namespace="cunwu-purge")
    cut = replace(signed(first, key), signature=signed(first, key).signature[:60])
    stale = replace(signed(first, key), digest="0" * 64)

    for signature in (moved, other, cut, stale):
        assert codes(verify_signatures([first, second], file_of(signature), allowed)) == [
            "log-signature-broken"
        ]


def test_a_key_that_is_not_listed_is_reported_as_unknown(allowed: Path, tmp_path: Path):
    (entry,) = entries_at(NOW)
    stranger = make_key(tmp_path, "stranger")

    assert codes(verify_signatures([entry], file_of(signed(entry, stranger)), allowed)) == [
        "log-signature-unknown"
    ]


def test_a_listed_key_cannot_sign_in_another_name(key: Path, allowed: Path):
    (entry,) = entries_at(NOW)

    finding_codes = codes(verify_signatures([entry], file_of(signed(entry, key, name="县委书记")), allowed))

    assert finding_codes == ["log-signature-broken"]


def test_an_expired_key_is_valid_only_for_earlier_signatures(key: Path, tmp_path: Path):
    early, late = entries_at(NOW - timedelta(days=30), NOW)
    ended = (NOW - timedelta(days=10)).strftime("%Y%m%d")
    allowed = allow(tmp_path / "list", ROLE, key, f'{OPTIONS},valid-before="{ended}"')

    findings = list(verify_signatures([early, late], file_of(signed(early, key), signed(late, key)), allowed))

    assert [f.code for f in findings] == ["log-signature-expired", "log-signature-broken"]
    assert [f.is_error for f in findings] == [False, True]


@pytest.mark.parametrize(
    "line", [b"{}", b"x", b'{"number":"1","digest":"","signer":"","signature":""}', b"[]"]
)
def test_a_line_that_is_no_signature_is_named_by_its_number(allowed: Path, key: Path, line: bytes):
    (entry,) = entries_at(NOW)
    findings = list(verify_signatures([entry], file_of(signed(entry, key)) + line + b"\n", allowed))

    assert [(f.place.file, f.place.line, f.code) for f in findings] == [(NAME, 2, "log-signature-line")]


def test_a_signature_of_no_line_of_the_log_is_reported(key: Path, allowed: Path):
    first, second = entries_at(NOW, NOW)

    assert codes(verify_signatures([second], file_of(signed(first, key)), allowed)) == ["log-signature-line"]


def test_a_signature_without_its_log_entry_is_only_a_reminder(key: Path, allowed: Path, tmp_path: Path):
    first, second, third = entries_at(NOW, NOW, NOW)
    content = file_of(signed(first, key), signed(second, key), signed(third, key))
    files = {LOG: b"".join(e.line() + b"\n" for e in (first, second)), NAME: content, timestamp_path(3): b"x"}
    for path, written in files.items():
        (tmp_path / path).parent.mkdir(exist_ok=True)
        (tmp_path / path).write_bytes(written)

    findings = list(verify_signatures([first, second], content, allowed))
    log = open_log(tmp_path, None)

    assert [(finding.code, finding.is_error) for finding in findings] == [("log-signature-early", False)]
    assert log.signatures == file_of(signed(first, key), signed(second, key))
    assert log.timestamps == ()


def purged_by(root: Path, day: date, signer: Signer | None) -> LogEntry:
    """Return the line of a log that tells of a purge, whose record lies below ``root``."""
    name = signer.name if signer is not None else ""
    record = PurgeRecord(day, "手机号", "x", "x", ("content/a.csv",), (), (), 0, True, "a", "b", {}, name)
    digest = hashlib.sha256(write_record(root, record, signer)[0].read_bytes()).hexdigest()
    return replace(entries_at(NOW)[0], kind=LogKind.PURGE, record=digest)


def test_a_purge_stays_proved_when_its_key_runs_out_and_that_is_a_reminder(key: Path, tmp_path: Path):
    ended = (NOW - timedelta(days=10)).strftime("%Y%m%d")
    (tmp_path / "site_config").mkdir()
    allow(tmp_path / ALLOWED, ROLE, key, f'namespaces="cunwu-purge",valid-before="{ended}"')
    signer = Signer(str(key), ROLE)
    early = purged_by(tmp_path, (NOW - timedelta(days=30)).date(), signer)
    late = purged_by(tmp_path, NOW.date(), signer)
    purged: dict[str, frozenset[str] | None] = {}

    assert codes(verify_purges(tmp_path, [early, late], purged)) == ["log-signature-expired"]
    assert purged == {early.record: frozenset({"content/a.csv"}), late.record: None}


def test_an_unsigned_purge_counts_only_in_a_county_without_signers(key: Path, tmp_path: Path):
    entry = purged_by(tmp_path, NOW.date(), None)
    purged: dict[str, frozenset[str] | None] = {}

    assert codes(verify_purges(tmp_path, [entry], purged)) == ["purge-unsigned"]
    assert purged == {entry.record: frozenset({"content/a.csv"})}

    (tmp_path / "site_config").mkdir()
    allow(tmp_path / ALLOWED, ROLE, key, 'namespaces="cunwu-purge"')
    assert codes(verify_purges(tmp_path, [entry], purged)) == []
    assert purged == {entry.record: None}


def test_the_newest_line_alone_must_be_signed_where_the_county_asks_for_it(key: Path):
    first, second = entries_at(NOW, NOW)

    assert codes(unsigned_newest([first, second], file_of(signed(second, key)), "x")) == []
    assert codes(unsigned_newest([first, second], file_of(signed(first, key)), "x")) == ["log-unsigned"]
    assert codes(unsigned_newest([], b"", "x")) == []


def test_a_signature_reads_back_as_it_was_written(key: Path):
    (entry,) = entries_at(NOW)
    signature = signed(entry, key)

    assert read_signatures(file_of(signature)) == ([signature], [])


@pytest.fixture(scope="module")
def authority(tmp_path_factory: pytest.TempPathFactory) -> Authority:
    return Authority(tmp_path_factory.mktemp("tsa") / "tsa")


def stamps_of(authority: Authority, *entries: LogEntry) -> dict[str, bytes]:
    with authority.served() as address:
        return {timestamp_path(entry.number): request_timestamp(entry.line(), address) for entry in entries}


def test_a_stamp_of_the_line_by_the_authority_holds_and_its_time_is_reported(authority: Authority):
    entries = entries_at(NOW, NOW)
    warnings: list[str] = []

    assert (
        codes(verify_timestamps(entries, stamps_of(authority, *entries).get, authority.ca, warnings.append))
        == []
    )
    assert [text[: len("第 1 条：时间戳成立")] for text in warnings] == [
        "第 1 条：时间戳成立",
        "第 2 条：时间戳成立",
    ]


def test_a_stamp_of_a_changed_line_and_one_that_was_cut_do_not_hold(authority: Authority):
    first, second = entries_at(NOW, NOW)
    token = stamps_of(authority, first)[timestamp_path(1)]

    for tokens in ({timestamp_path(2): token}, {timestamp_path(1): token[:99]}, {timestamp_path(1): b""}):
        assert codes(verify_timestamps([first, second], tokens.get, authority.ca)) == ["log-stamp-broken"]


def test_a_stamp_whose_signed_part_was_changed_does_not_hold(authority: Authority):
    (entry,) = entries_at(NOW)
    token = bytearray(stamps_of(authority, entry)[timestamp_path(1)])
    token[-3] ^= 1

    assert codes(verify_timestamps([entry], {timestamp_path(1): bytes(token)}.get, authority.ca)) == [
        "log-stamp-broken"
    ]


def test_a_stamp_by_an_authority_that_was_not_given_is_reported_as_unknown(
    authority: Authority, tmp_path: Path
):
    (entry,) = entries_at(NOW)
    other = Authority(tmp_path / "other")

    assert codes(verify_timestamps([entry], stamps_of(authority, entry).get, other.ca)) == [
        "log-stamp-broken"
    ]


def test_a_line_that_says_it_is_older_than_its_stamp_is_asked_about(authority: Authority):
    (entry,) = entries_at(NOW - timedelta(days=2))
    findings = list(verify_timestamps([entry], stamps_of(authority, entry).get, authority.ca))

    assert [(f.code, f.is_error) for f in findings] == [("log-stamp-late", False)]


def test_an_authority_that_is_away_or_gives_no_stamp_is_one_clear_error(authority: Authority, monkeypatch):
    with pytest.raises(TimestampError, match="连不上"):
        request_timestamp(b"x", "http://127.0.0.1:9/")
    with pytest.raises(TimestampError, match="http"):
        request_timestamp(b"x", "file:///etc/hostname")
    (entry,) = entries_at(NOW)
    with authority.served() as address:
        monkeypatch.setattr(authority, "stamp", lambda query: b"no")
        with pytest.raises(TimestampError, match="没有给时间戳"):
            request_timestamp(entry.line(), address)


def test_a_stamp_that_was_given_for_something_else_is_not_kept(authority: Authority, monkeypatch):
    (token,) = stamps_of(authority, *entries_at(NOW)).values()
    with authority.served() as address:
        monkeypatch.setattr(authority, "stamp", lambda query: token)
        with pytest.raises(TimestampError, match="不是这一条的"):
            request_timestamp(b"another line", address)


def test_a_log_predates_signing_until_it_changes_under_the_requirement(tmp_path: Path):
    repo = Repo(tmp_path / "county")
    repo.write("site_config/county.yaml", "log_signatures: optional\n")
    repo.write(LOG, "first\n")
    repo.commit()
    repo.write("site_config/county.yaml", "log_signatures: required\n")
    repo.commit()
    assert predates_signing(repo.root)

    repo.write(LOG, "first\nsecond\n")
    assert not predates_signing(repo.root)

    repo.commit()
    assert not predates_signing(repo.root)
