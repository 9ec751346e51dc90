"""Runs commands in alternating slices of time, so that all of them meet the same drifting machine.

    python tests/bench/turns.py 'old=COMMAND' 'new=COMMAND' 'short*0.4=COMMAND'

It imports nothing of the project. A process that leaves its command's process group is never paused, and one
that nobody waits for is not counted.
"""

from __future__ import annotations

import argparse
import os
import signal
import subprocess
import time
from collections.abc import Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass

_SLICE_SECONDS = 0.04


@dataclass(frozen=True)
class Side:
    """A line for the shell; ``weight`` scales its slices, so that unequal commands end together."""

    command: str
    weight: float = 1.0


@dataclass(frozen=True)
class Cost:
    """What a command and its children used: user plus system time, and the memory of the largest process."""

    seconds: float
    megabytes: float
    exit_code: int


def take_turns(sides: Mapping[str, Side]) -> dict[str, Cost]:
    """Run ``sides`` to their ends, one at a time; return the cost of each."""
    running: dict[str, subprocess.Popen[bytes]] = {}
    costs: dict[str, Cost] = {}
    try:
        for name, side in sides.items():
            running[name] = _start_paused(side.command)
        while running:
            for name, process in list(running.items()):
                if cost := _run_slice(process, sides[name].weight * _SLICE_SECONDS):
                    costs[name] = cost
                    del running[name]
    finally:
        for process in running.values():
            _signal(process, signal.SIGKILL)
            process.wait()
    return {name: costs[name] for name in sides}


def _start_paused(command: str) -> subprocess.Popen[bytes]:
    line = ["sh", "-c", f"kill -STOP $$\n{command}"]
    process = subprocess.Popen(line, stdin=subprocess.DEVNULL, process_group=0)
    os.waitpid(process.pid, os.WUNTRACED)
    return process


def _run_slice(process: subprocess.Popen[bytes], seconds: float) -> Cost | None:
    """Let a command run for ``seconds``; return its cost if it has ended."""
    _signal(process, signal.SIGCONT)
    time.sleep(seconds)
    ended, status, usage = os.wait4(process.pid, os.WNOHANG)
    if not ended:
        _signal(process, signal.SIGSTOP)
        return None
    process.returncode = os.waitstatus_to_exitcode(status)
    return Cost(usage.ru_utime + usage.ru_stime, usage.ru_maxrss / 1024, process.returncode)


def _signal(process: subprocess.Popen[bytes], number: int) -> None:
    with suppress(ProcessLookupError):
        os.killpg(process.pid, number)


def _side(word: str) -> tuple[str, Side]:
    head, command = word.split("=", 1)
    name, _star, weight = head.partition("*")
    return name, Side(command, float(weight or 1))


def main(arguments: Sequence[str] | None = None) -> int:
    """Print each command's cost and its ratio to the first; return 1 if one failed."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawTextHelpFormatter)
    parser.add_argument("sides", nargs="+", type=_side, metavar="NAME[*WEIGHT]=COMMAND")
    costs = take_turns(dict(parser.parse_args(arguments).sides))
    first = next(iter(costs.values()))
    for name, cost in costs.items():
        verdict = f"FAILED ({cost.exit_code})" if cost.exit_code else f"{cost.seconds / first.seconds:.2f}"
        print(f"{name}\t{cost.seconds:.2f} s\t{cost.megabytes:.0f} MB\t{verdict}")
    return int(any(cost.exit_code for cost in costs.values()))


if __name__ == "__main__":
    raise SystemExit(main())
