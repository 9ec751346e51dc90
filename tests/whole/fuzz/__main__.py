"""Fuzzes one reader with atheris: ``python -m tests.whole.fuzz TARGET FOLDER [--seconds 20] [--seed 1]``.

It goes on after a fault, keeps one input of each kind in FOLDER, and exits with 1 if there was any. An input
that ends the process is kept there by libFuzzer. ``scripts/setup.sh soak`` installs atheris.
"""

from __future__ import annotations

import argparse
import os
import resource
import signal
import sys
import time
import traceback
from collections.abc import Callable
from importlib import import_module
from pathlib import Path
from random import Random

ROOT = Path(__file__).parents[3]
# The modules whose branches guide the search.
_READERS = (
    "formats.office",
    "workbooks.sheets",
    "number_format",
    "cells.grid",
    "numerals",
    "word_",
    "open_file",
    "text_source",
)
# Far more than the largest input, or the largest sheet that it may unfold to, should take.
_HANG_SECONDS, _MEMORY, _LONGEST = 5, 3 << 30, 60_000


class Hang(BaseException):
    """One input took too long; no reader catches this."""


class Search:
    """Runs a target on each input until ``seconds`` of processor time are used up, then ends the process."""

    def __init__(self, target: Callable[[bytes], None], folder: Path, seconds: float) -> None:
        self._target, self._folder, self._end = target, folder, time.process_time() + seconds
        self._runs = 0
        self._kinds: set[str] = set()

    def __call__(self, data: bytes) -> None:
        self._runs += 1
        signal.setitimer(signal.ITIMER_PROF, _HANG_SECONDS)
        try:
            self._target(data)
        except KeyboardInterrupt:
            raise
        except BaseException as fault:  # a panic in Rust is no Exception
            self._keep(fault, data)
        signal.setitimer(signal.ITIMER_PROF, 0)
        if time.process_time() > self._end:
            print(f"{self._runs} executions, {len(self._kinds)} kinds of fault", flush=True)
            os._exit(bool(self._kinds))

    def _keep(self, fault: BaseException, data: bytes) -> None:
        frames = traceback.extract_tb(fault.__traceback__)
        frame = next((frame for frame in reversed(frames) if "/generator/" in frame.filename), frames[-1])
        kind = f"{type(fault).__name__}-{Path(frame.filename).stem}-{frame.name.strip('<>')}"
        if kind not in self._kinds:
            self._kinds.add(kind)
            (self._folder / kind).write_bytes(data)
            print(f"{self._folder / kind}: line {frame.lineno}: {str(fault)[:200]}", flush=True)


def _hang(*_signal: object) -> None:
    raise Hang


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("target")
    parser.add_argument("folder", type=Path)
    parser.add_argument("--seconds", type=float, default=20)
    parser.add_argument("--seed", type=int, default=1)
    options = parser.parse_args()
    sys.path.append(str(ROOT / "build" / "fuzz"))
    atheris = import_module("atheris")
    paths = (path.relative_to(ROOT).with_suffix("") for path in (ROOT / "generator").rglob("*.py"))
    modules = sorted(".".join(path.parts).removesuffix(".__init__") for path in paths)
    readers = [name for name in modules if any(word in name for word in _READERS)]
    with atheris.instrument_imports(include=["generator"], exclude=[*set(modules) - set(readers)]):
        for name in readers:
            import_module(name)
    from tests.whole.fuzz.mutations import mutated_archive, mutated_text
    from tests.whole.fuzz.seeds import seeds_of
    from tests.whole.fuzz.targets import TARGETS

    seeds, corpus = seeds_of(options.target), options.folder / "corpus"
    corpus.mkdir(parents=True, exist_ok=True)
    for number, seed in enumerate(seeds):
        (corpus / str(number)).write_bytes(seed)

    def mutate_bytes(data: bytes) -> bytes:
        return atheris.Mutate(data, len(data) + 16)

    def mutate(data: bytes, longest: int, seed: int) -> bytes:
        if options.target == "formats":
            return mutated_text(data, Random(seed), mutate_bytes)[:longest]
        changed = mutated_archive(data, Random(seed), mutate_bytes, seeds)
        return changed if len(changed) <= longest else data

    resource.setrlimit(resource.RLIMIT_AS, (_MEMORY, _MEMORY))
    signal.signal(signal.SIGPROF, _hang)
    # libFuzzer's own time limit is for a hang outside Python.
    flags = (f"-seed={options.seed}", f"-max_len={_LONGEST}", "-timeout=120", "-verbosity=0", "-reload=0")
    arguments = [sys.argv[0], *flags, f"-artifact_prefix={options.folder}/", str(corpus)]
    atheris.Setup(
        arguments, Search(TARGETS[options.target], options.folder, options.seconds), custom_mutator=mutate
    )
    atheris.Fuzz()


if __name__ == "__main__":
    main()
