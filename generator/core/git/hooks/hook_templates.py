"""Renders the shell scripts of the git hooks, of a clone and of a server, from ``templates/``."""

from __future__ import annotations

import shlex
import sys
from collections.abc import Iterator
from pathlib import Path

from generator.core.config.translations import load_language
from generator.core.git.remote.carried_note import CARRIED_NOTE, LIST_STATUS
from generator.core.git.remote.push_outcome import Outcome
from generator.core.git.remote.receipt_refs import PUBLISH, RECEIPT_MARK, RECEIPTS
from generator.core.system.text_templates import render_template

# The words by which a hook is recognised as ours.
MARKER = "# cunwu privacy hook"
# The suffix of another program's hook that was there first. Our hook runs it before its own work.
CHAINED = ".chained"
# The name of the script that publishes every night.
NIGHT = "cunwu-night"
# The hooks of a clone, with their templates.
CLONE_HOOKS = {
    "pre-commit": "pre-commit",
    "pre-merge-commit": "pre-commit",
    "commit-msg": "commit-msg",
    "pre-push": "pre-push",
}
_TEMPLATES = Path(__file__).with_name("templates")


def scripts(is_server: bool) -> Iterator[tuple[str, str]]:
    """Yield the name and the text of each hook that a server, or a clone, needs."""
    if is_server:
        yield _script("pre-receive")
        return
    for name, template in CLONE_HOOKS.items():
        yield _script(
            name, template, carried_note=CARRIED_NOTE, list_status=LIST_STATUS, receipt_mark=RECEIPT_MARK
        )


def publishing_script(publish: Path) -> tuple[str, str]:
    """Return the name and the text of the hook that publishes what was pushed, by the script ``publish``."""
    return _script("post-receive", publish=publish)


def nightly_script(store: Path, publish: Path) -> tuple[str, str]:
    """Return the name and the text of the script that publishes from the repository ``store`` nightly."""
    return _script(NIGHT, store=store, publish=publish)


def list_scripts(store: Path) -> Iterator[tuple[str, str]]:
    """Yield the name and the text of each hook of the lists' repository; ``store`` is the public one."""
    for name in ("pre-receive", "post-receive"):
        yield _script(name, f"lists-{name}", store=store, receipt_refs=RECEIPTS, publish_option=PUBLISH)


def _script(name: str, template: str = "", **values: object) -> tuple[str, str]:
    path = _TEMPLATES / f"{template or name}.sh.j2"
    return name, render_template(
        path,
        name=name,
        marker=MARKER,
        chained=CHAINED,
        python=sys.executable,
        outcomes=Outcome,
        said=_bilingual_word,
        **values,
    )


def _bilingual_word(message: str, **facts: object) -> str:
    """Return a shell word that expands to ``message`` in the reader's language, without starting cunwu."""
    chinese = message.format(**facts)
    english = load_language(_TEMPLATES, "en").say(message).format(**facts)
    return f'"$(either {shlex.quote(chinese)} {shlex.quote(english)})"'
