"""The disclosure log: it only grows, and no line can be changed, dropped, moved or added unseen."""

from __future__ import annotations

import hashlib
import json
from datetime import UTC, date, datetime, timedelta

import pytest
from hypothesis import given
from hypothesis import strategies as st

from generator.core.values.publication_log import (
    START,
    days_of,
    is_append_only,
    read_log,
    record_changes,
    state_after,
    turned_back,
)
from tests.support.publish.log_entries import next_entry

MOMENT = datetime(2026, 11, 22, 4, 0, tzinfo=UTC)
PATHS = st.sampled_from([f"content/a/b/finance/2026-{month:02}.csv" for month in range(1, 7)])
STATES = st.lists(st.dictionaries(PATHS, st.integers(0, 3).map(lambda n: f"{n}" * 64)), max_size=6)


def log_of(states: list[dict[str, str]]) -> bytes:
    content = b""
    for number, state in enumerate(states):
        entry = next_entry(
            content,
            state,
            moment=MOMENT + timedelta(days=number),
            as_of=date(2026, 11, 22),
            engine="0.1.0",
            site=hashlib.sha256(bytes([number])).hexdigest(),
        )
        content += entry.line() + b"\n"
    return content


THREE = log_of([{"a.csv": "1" * 64}, {"a.csv": "2" * 64, "乙.csv": "3" * 64}, {"乙.csv": "3" * 64}])


def faults(content: bytes) -> list[int]:
    return read_log(content)[1]


@given(STATES)
def test_a_log_is_read_as_it_was_written(states: list[dict[str, str]]):
    entries, wrong = read_log(log_of(states))

    assert wrong == []
    assert b"".join(entry.line() + b"\n" for entry in entries) == log_of(states)
    assert state_after(entries) == (states[-1] if states else {})


@given(STATES, st.data())
def test_after_any_line_the_log_tells_what_was_public_then(states: list[dict[str, str]], data: st.DataObject):
    entries, _wrong = read_log(log_of(states))
    number = data.draw(st.integers(0, len(entries)))

    assert state_after(entries[:number]) == (states[number - 1] if number else {})


@given(st.dictionaries(PATHS, st.just("1" * 64)), st.dictionaries(PATHS, st.just("2" * 64)))
def test_only_what_changed_is_written(before: dict[str, str], after: dict[str, str]):
    changes = record_changes(before, after)

    assert set(changes) == set(before) | set(after)
    assert record_changes(after, after) == {}


def test_each_line_holds_the_hash_of_the_one_before():
    lines = THREE.split(b"\n")[:3]
    stated = [json.loads(line)["before"] for line in lines]

    assert stated == [START, *(hashlib.sha256(line).hexdigest() for line in lines[:2])]


@pytest.mark.parametrize("line", [0, 1, 2])
@pytest.mark.parametrize(
    "field", ["number", "before", "kind", "moment", "as_of", "engine", "site", "changes"]
)
def test_a_field_that_is_changed_is_seen(line: int, field: str):
    lines = THREE.split(b"\n")
    kept = json.loads(lines[line])
    others = {
        "number": 9,
        "before": "f" * 64,
        "kind": "purge",
        "moment": "2027-01-01T00:00:00Z",
        "as_of": "2026-11-23",
        "engine": "0.1.1",
        "site": "e" * 64,
        "changes": {"a.csv": "9" * 64},
    }
    kept[field] = others[field]
    lines[line] = json.dumps(kept, ensure_ascii=False, separators=(",", ":")).encode()
    changed = b"\n".join(lines)

    # The last line has nothing after it that could tell: the head that others keep does.
    known = read_log(THREE)[0][-1].digest
    heads = [entry.digest for entry in read_log(changed)[0]]
    assert faults(changed) or known not in heads
    assert line == 2 or faults(changed)


@pytest.mark.parametrize(
    ("field", "value"),
    [
        *(("number", 1.0), ("number", True), ("number", "1"), ("kind", "gift")),
        *(("site", "E" * 64), ("site", "e" * 63), ("changes", {"a.csv": "x" * 64})),
    ],
)
def test_a_line_that_no_publication_writes_is_none(field: str, value: object):
    kept = json.loads(THREE.split(b"\n")[0]) | {field: value}
    line = json.dumps(kept, ensure_ascii=False, separators=(",", ":")).encode() + b"\n"

    assert faults(line) == [1]


def test_a_copy_that_was_cut_in_a_line_is_the_beginning_of_none():
    assert not is_append_only(THREE[:-1], THREE)


@given(st.integers(0, len(THREE) - 1), st.integers(1, 255))
def test_one_byte_that_is_flipped_is_seen(position: int, flip: int):
    changed = bytearray(THREE)
    changed[position] ^= flip
    entries, wrong = read_log(bytes(changed))

    assert wrong or entries[-1].digest != read_log(THREE)[0][-1].digest
    assert not is_append_only(THREE, bytes(changed))


def test_a_line_that_is_dropped_moved_doubled_or_cut_is_seen():
    first, second, third = (line + b"\n" for line in THREE.split(b"\n")[:3])

    assert faults(second + third) == [1, 2]
    assert faults(first + third) == [2]
    assert 2 in faults(first + third + second)
    assert 3 in faults(first + second + second + third)
    assert faults(first + second + third[:-5]) == [3]
    assert faults(first + b"\n" + second) == [2, 3]


def test_a_file_whose_name_is_not_utf_8_stands_in_the_log_and_the_log_is():
    name = "公告.txt".encode("gbk").decode("utf-8", "surrogateescape")
    content = log_of([{name: "1" * 64}])

    assert content.decode("utf-8")
    assert faults(content) == []
    assert state_after(read_log(content)[0]) == {name: "1" * 64}


def test_nothing_rides_along_in_a_line():
    lines = THREE.split(b"\n")
    lines[2] = lines[2][:-1] + b',"note":"x"}'

    assert faults(b"\n".join(lines)) == [3]


def log_at(*moments: datetime) -> bytes:
    content = b""
    for number, moment in enumerate(moments):
        state = {f"{known}.csv": "1" * 64 for known in range(number + 1)}
        entry = next_entry(content, state, moment=moment, as_of=date(2026, 1, 1), engine="1", site=START)
        content += entry.line() + b"\n"
    return content


@given(
    st.lists(st.datetimes(datetime(1970, 1, 1), datetime(2099, 12, 31), timezones=st.just(UTC)), max_size=6)
)
def test_the_log_holds_and_goes_on_whatever_a_clock_wrote(moments: list[datetime]):
    entries, wrong = read_log(log_at(*moments))

    assert wrong == []
    shown = [entry.moment for entry in entries]
    assert turned_back(entries) == [n + 1 for n in range(1, len(shown)) if shown[n] < shown[n - 1]]


@pytest.mark.parametrize(
    ("wrong", "first"), [(2099, "2026-11-22"), (1970, "2026-11-22"), (2027, "2026-11-22")]
)
def test_a_wrong_clock_does_not_move_the_date_of_publication(wrong: int, first: str):
    entries, _wrong = read_log(log_at(MOMENT, MOMENT.replace(year=wrong), MOMENT))

    assert {day.isoformat() for day in days_of(entries)} == {first}


@given(STATES, st.data())
def test_an_older_copy_is_the_beginning_of_a_newer_one_and_of_no_other(states, data: st.DataObject):
    newer = log_of(states)
    older = log_of(states[: data.draw(st.integers(0, len(states)))])

    assert is_append_only(older, newer)
    assert is_append_only(newer, older) == (newer == older)
