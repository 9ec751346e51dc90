"""Runs the desk's clean-up without anybody opening a page."""

from __future__ import annotations

import threading
import traceback

from generator._internal.desk.submissions.submission_service import GitRefusedError
from generator._internal.desk.web.app_context import AppContext
from generator._internal.model.finding import SetupError

_SECONDS = 300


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
        context.clean_up()
    except (SetupError, GitRefusedError, OSError) as problem:
        print(problem, flush=True)
    except Exception:
        print(traceback.format_exc(), flush=True)
