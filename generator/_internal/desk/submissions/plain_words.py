"""Keeps what only a technician can act on out of the messages of the county's desk."""

from __future__ import annotations

import re
import sys

from generator._internal.messages import _

# A village may well have a warehouse (仓库), so that word counts only as the program uses it.
_TECHNICAL = re.compile(
    r"(?<![a-z])git(?![a-z])|cunwu |HEAD|allowed_signers|site_config|(?<![\w.:/])/\w+/"
    r"|这个仓库|仓库外面|远端|主分支|这台(?:电脑|机器)|那台电脑|--[a-z]+ "
    r"|repository|this (?:computer|machine)"
)
_BUSY = re.compile("另一个(?: git )?程序正在写")
_SENTENCE = re.compile(r"[^。]+。?")


def plain_words(message: str) -> str:
    """Return a message without the sentences on git, commands and the server; those go to the log."""
    if not _TECHNICAL.search(message):
        return message
    log_problem(message)
    if _BUSY.search(message):
        return _("这会儿正忙，没有办成，已经保存的内容都在。请过一会儿再按一次。")
    sentences = _SENTENCE.findall(message)
    if _TECHNICAL.search(sentences[0]):
        return _("没有办成，已经保存的内容都在。请告诉县里的技术人员，原因记在填报台的日志里。")
    kept = "".join(sentence for sentence in sentences if not _TECHNICAL.search(sentence))
    return kept + _("办不了的，请告诉县里的技术人员。")


def log_problem(problem: object) -> None:
    """Write a problem to the desk's log, which the technician reads."""
    try:
        print(problem, file=sys.stderr, flush=True)
    except OSError:
        return  # the log may lie on the disk that is full
