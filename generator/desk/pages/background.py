"""What the desk does without anybody opening a page: it cleans up, and fills its caches."""

from __future__ import annotations

import threading
import time
import traceback
from collections.abc import Iterator
from contextlib import contextmanager, suppress

from generator.core.language import _
from generator.core.language.translate import for_terminal, lazy_messages
from generator.core.values.finding import SetupError
from generator.desk.pages.bank.waiting_statements import file_approved
from generator.desk.pool.channel import ProcessLostError
from generator.desk.submission_service import GitRefusedError
from generator.desk.web.app_context import AppContext

_SECONDS = 300
# The flags of this many villages are fetched from the server at a time.
_VILLAGES_AT_ONCE = 10
# For how many seconds the requests of people may overtake the check of one village.
_WARM_UP_DELAY = 120


def start_clean_up(context: AppContext, seconds: float = _SECONDS) -> threading.Event:
    """Clean up now, and again every ``seconds`` until the process ends or the returned event is set."""
    stopped = threading.Event()

    def repeat() -> None:
        while not stopped.wait(seconds):
            _clean_up(context)

    _clean_up(context)
    threading.Thread(target=repeat, name="clean-up", daemon=True).start()
    return stopped


def _clean_up(context: AppContext) -> None:
    try:
        with lazy_messages():
            context.clean_up()
            file_approved(context)
    except (SetupError, GitRefusedError, OSError) as problem:
        print(for_terminal(str(problem)), flush=True)
    except Exception:
        print(traceback.format_exc(), flush=True)


def start_warm_up(context: AppContext) -> threading.Thread:
    """Fill the caches of statuses and of flags in the background, and return the thread that does."""
    thread = threading.Thread(target=_warm_up, args=(context,), name="warm-up", daemon=True)
    thread.start()
    return thread


def start_daily_warm_up(context: AppContext, seconds: float = _SECONDS) -> threading.Event:
    """Fill the caches now and on each new date, until the process ends or the returned event is set."""
    stopped = threading.Event()

    def warm_up_again() -> None:
        start_warm_up(context)

    def repeat() -> None:
        warmed_on = None
        while not stopped.is_set():
            today = context.clock().date()
            if today != warmed_on:
                warmed_on = today
                # In a thread of its own, so that a failure does not end this loop.
                start_warm_up(context).join()
            stopped.wait(seconds)

    context.warm_up_again = warm_up_again
    threading.Thread(target=repeat, name="daily-warm-up", daemon=True).start()
    return stopped


def _warm_up(context: AppContext) -> None:
    # Errors are ignored, because the board meets the same problem and reports it. The caches serve readers of
    # every language, so their messages are lazy.
    with suppress(SetupError, OSError, ProcessLostError), lazy_messages():
        villages = context.whole_county().county.villages
        for village in villages:
            with _resting_afterwards():
                context.status_of(village, delay=_WARM_UP_DELAY)
        for start in range(0, len(villages), _VILLAGES_AT_ONCE):
            with _resting_afterwards():
                snapshot = context.whole_county()
                batch = snapshot.county.villages[start : start + _VILLAGES_AT_ONCE]
                context.flags.records(batch, snapshot, context.day(snapshot))
        print(for_terminal(_("The records of all villages are loaded")), flush=True)


@contextmanager
def _resting_afterwards() -> Iterator[None]:
    """Rest as long as the block took, which gives way to requests, the longer the busier the desk is.

    A thread of low priority would instead make requests wait while it holds the interpreter.
    """
    began = time.monotonic()
    yield
    time.sleep(time.monotonic() - began)
