"""The county's desk under a hundred clerks: real HTTP, against the real process and its server."""

from __future__ import annotations

import argparse
import math
import sys
import tempfile
import threading
import time
from collections.abc import Sequence
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from random import Random
from statistics import median

from tests.bench.desk_clerks import MONTH, Office, StepFailed, Tally
from tests.bench.desk_packet import one_packet
from tests.bench.desk_server import (
    PACKET_VILLAGES,
    DeskServer,
    is_free_or_ours,
    prepared_server,
    running_desk,
)
from tests.bench.report import Target, Topic
from tests.support.desk.processes import descendants_of, megabytes, own_processes
from tests.support.git.repositories import Repo
from tests.support.ocr.models import MODELS
from tests.support.ocr.photographs import ledger_page, ledger_rows, photographed

VILLAGES, CLERKS, SECONDS, THINK = 300, 100, 360, 45.0
# Villages that are measured one after the other on an idle desk; the first only warms it up.
ALONE = 4
PHOTOGRAPHS = 2
# How long after the end the server may take to have everything.
DRAIN = 180
NOTES = {
    "villages": "villages in the county",
    "clerks": "clerks at work at once, each with her supervisor",
    "think_s": "mean pause after each page",
    "ledger_s": "a workbook of 300 rows to its reconciliation, on an idle desk; median",
    "served_s": "from sending the approval to the served page, on an idle desk; median",
    "requests": "steps timed under load",
    "hand_ins": "hand-ins that the desk confirmed under load",
    "approvals": "approvals that it confirmed",
    "approvals_in_time": "those of them that it confirmed before the time was up",
    "waiting_pages": "waiting pages that browsers followed; a step ends only when its result is shown",
    "page_p95_s": "boards, submission forms and reviews under load; 95th percentile",
    "ledger_p95_s": "the workbook to its reconciliation under load",
    "preview_p95_s": "the preview of the public page under load",
    "hand_in_p95_s": "a hand-in and the page after it under load",
    "approval_p95_s": "an approval and the page after it under load",
    "served_p95_s": "approval to the served page under load",
    "served_vs_idle": "served_p95_s ÷ served_s",
    "errors": "steps that failed, and tracebacks in the desk's log",
    "lost": "confirmed hand-ins that the server holds neither as a branch nor as a record",
    "drop_s": "a drop of 12 workbooks and 12 bank statements to the township's board, after the load",
    "drop_steps": "different counts that its progress showed meanwhile",
    "packet_page_s": "that board again; median",
    "packet_hand_in_s": "handing in its 12 villages, and the board after it",
    "rss_mb": "the largest resident memory of each of the desk's processes, added up; before any photograph",
    "with_server_mb": "largest total under load, with git and the server's publishing; sampled",
    "ledger_beside_ocr_s": "the workbook to its reconciliation while photographs are read; median",
}
TARGETS = (
    Target("page_p95_s", 0.5),
    Target("errors", 0),
    Target("lost", 0),
    Target("ledger_s", 1.5),
    Target("ledger_p95_s", 1.5),
    Target("ledger_beside_ocr_s", 1.5),
    Target("served_p95_s", 5),
    Target("served_vs_idle", 2),
    Target("drop_s", 15),
    Target("packet_page_s", 0.5),
    Target("rss_mb", 1000),
)
TOPIC = Topic(NOTES, TARGETS)


class TimeIsUp(Exception):
    """The clerks stop where they are."""


def percentile(seconds: Sequence[float], share: float = 0.95) -> float:
    """Return the smallest of ``seconds`` that ``share`` of them do not exceed."""
    return sorted(seconds)[math.ceil(share * len(seconds)) - 1]


def alone(offices: Sequence[Office]) -> dict[str, float]:
    """Return the figures of a desk at which one village works."""
    for office in offices:
        # Long enough for the hand-in to have reached the server, as it has when a person reads it.
        office.month(lambda: time.sleep(2 * office.has_handed_in))  # noqa: B023 (called at once)
        office.await_page(time.monotonic() + DRAIN, 0.02)
    kinds = ("ledger", "served")
    return {f"{kind}_s": median(office.tally.seconds[kind][0] for office in offices[1:]) for kind in kinds}


def work(office: Office, tally: Tally, until: float, think_seconds: float) -> None:
    """Do one village's month, and then keep looking at its board."""
    chance, office.tally = Random(office.village.slug), tally

    def pause(seconds: float) -> None:
        time.sleep(max(0, min(seconds, until - time.monotonic())))
        if time.monotonic() >= until:
            raise TimeIsUp

    def think() -> None:
        pause(chance.uniform(0.5, 1.5) * think_seconds)

    try:
        pause(chance.uniform(0, 2) * think_seconds)
        office.month(think)
        office.await_page(until + DRAIN, 0.2)
        while True:
            think()
            office.board()
    except TimeIsUp:
        return
    except StepFailed as failure:
        tally.errors.append(str(failure))


def largest_memory(desk: int, until: float) -> float:
    """Return the most megabytes that the desk and all that it starts use together, until a time."""
    largest = 0.0
    while time.monotonic() < until:
        processes = (desk, *descendants_of(desk))
        largest = max(largest, sum(megabytes(process, "VmRSS") for process in processes))
        time.sleep(2)
    return largest


def under_load(
    server: DeskServer, desk: int, offices: Sequence[Office], seconds: int, think: float
) -> dict[str, float]:
    """Return the figures of all ``offices`` working at once at the desk whose process is ``desk``."""
    tally, until = Tally(), time.monotonic() + seconds
    with ThreadPoolExecutor(len(offices) + 1) as pool:
        memory = pool.submit(largest_memory, desk, until)
        list(pool.map(lambda office: work(office, tally, until, think), offices))
    for error in tally.errors[:10]:
        print(error, file=sys.stderr)
    while (lost := _lost(server, offices)) and time.monotonic() < until + DRAIN:
        time.sleep(1)
    return {
        "requests": sum(len(times) for kind, times in tally.seconds.items() if kind != "served"),
        "hand_ins": sum(office.has_handed_in for office in offices),
        "approvals": sum(office.is_approved for office in offices),
        "approvals_in_time": sum(office.is_approved and office.confirmed_at <= until for office in offices),
        "waiting_pages": sum(
            office.clerk.waiting_pages + office.supervisor.waiting_pages for office in offices
        ),
        "with_server_mb": memory.result(),
        **{f"{kind}_p95_s": percentile(times) for kind, times in tally.seconds.items()},
        "errors": len(tally.errors) + server.log.read_text("utf-8").count("Traceback"),
        "lost": lost,
    }


def _lost(server: DeskServer, offices: Sequence[Office]) -> int:
    store = Repo(server.paths.repository, bare=True)
    branches, files = store.git("branch"), store.git("ls-tree", "-r", "--name-only", "HEAD")
    return sum(
        office.has_handed_in
        and f"desk/{office.village.slug}-finance" not in branches
        and f"{office.village.folder}/finance/{MONTH}.csv" not in files
        for office in offices
    )


def beside_photographs(photographer: Office, other: Office) -> dict[str, float]:
    """Return how long a workbook takes while another clerk's photographs are read."""
    chance, title = Random(1), f"{photographer.village.name}2026年10月财务收支公开表"
    pictures = [photographed(ledger_page(ledger_rows(chance, 12), title), chance) for _ in range(PHOTOGRAPHS)]
    photographer.tally = other.tally = tally = Tally()
    boards = photographer.board(), other.board()

    def read_all() -> None:
        for picture in pictures:
            photographer.upload(boards[0], "ledger.jpg", picture, "photograph")

    reading = threading.Thread(target=read_all)
    reading.start()
    while reading.is_alive() and len(tally.seconds["ledger"]) < 5:
        other.upload(boards[1], "ledger.xlsx", other.ledger)
    reading.join()
    if len(tally.seconds["photograph"]) < PHOTOGRAPHS:
        raise StepFailed("the photographs were not read")
    return {"ledger_beside_ocr_s": median(tally.seconds["ledger"])}


def measure(server: DeskServer, seconds: int, think: float, *, is_load_only: bool) -> dict[str, float]:
    """Return the figures of a server's desk."""
    with running_desk(server) as desk:
        *offices, spare = (Office(server, village) for village in server.villages)
        busy = offices[ALONE:]
        figures = {"clerks": len(busy), "think_s": think, **alone(offices[:ALONE])}
        print(f"{len(busy)} clerks for {seconds} s …", file=sys.stderr)
        figures |= under_load(server, desk, busy, seconds, think)
        if "served_p95_s" in figures:
            figures["served_vs_idle"] = figures["served_p95_s"] / figures["served_s"]
        if not is_load_only:
            figures |= one_packet(server)
        figures["rss_mb"] = sum(megabytes(process, "VmHWM") for process in own_processes(desk))
        if is_load_only:
            return figures
        if MODELS.is_dir():
            figures |= beside_photographs(offices[0], spare)
        else:
            print(f"no models in {MODELS}: photographs were not measured", file=sys.stderr)
    return figures


def main() -> None:
    """Measure and print; exit 1 after an error or a lost hand-in."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--villages", type=int, default=VILLAGES)
    parser.add_argument("--clerks", type=int, help=f"default: {CLERKS}, or a third of fewer villages")
    parser.add_argument("--seconds", type=int, default=SECONDS, help="how long they work")
    parser.add_argument("--think", type=float, default=THINK, help="mean seconds between two of one's steps")
    parser.add_argument(
        "--folder", type=Path, help="a folder to work in; another run reuses its installation"
    )
    parser.add_argument("--commit", help="measure the desk and server of this commit, under the same clients")
    parser.add_argument("--load-only", action="store_true", help="leave out the packet and the photographs")
    options = parser.parse_args()
    clerks = options.clerks or max(1, min(CLERKS, options.villages // 3))
    needed = ALONE + clerks + 1 + PACKET_VILLAGES
    if options.villages < needed:
        parser.error(f"{clerks} clerks need {needed} villages")
    if options.folder and not is_free_or_ours(options.folder):
        parser.error(f"{options.folder} holds other files")
    with tempfile.TemporaryDirectory(prefix="cunwu-bench-desk-") as temporary:
        folder = (options.folder or Path(temporary)).resolve()
        server = prepared_server(folder, options.villages, ALONE + clerks + 1, options.commit)
        try:
            measured = measure(server, options.seconds, options.think, is_load_only=options.load_only)
        except StepFailed as failure:
            raise SystemExit(str(failure)) from None
    measured["villages"] = options.villages
    figures = {name: measured[name] for name in NOTES if name in measured}
    print(TOPIC.table(figures), "", *TOPIC.verdicts(figures), sep="\n")
    raise SystemExit(bool(figures["errors"] or figures["lost"]))


if __name__ == "__main__":
    main()
