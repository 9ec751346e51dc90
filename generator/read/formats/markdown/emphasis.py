"""Tells asterisks that mark emphasis from those that multiply figures or mask names."""

from __future__ import annotations

from functools import cached_property

from markdown_it.rules_inline.state_inline import Scanned, StateInline

from generator.read.formats.markdown.bold_pairs import AsteriskRole, bold_roles

# A longer run of signs is a masked number, or a blank to be filled in.
_LONGEST_MARKER = 3


class CautiousState(StateInline):
    """An inline parser's state that keeps the asterisks in 3*4米和5*6米 and in 王**和李**."""

    # The previous marker and its end, if that marker clearly opened emphasis.
    _opened = ("", 0)

    @cached_property
    def _roles(self) -> dict[int, AsteriskRole]:
        return bold_roles(self.src)

    def scanDelims(self, start: int, canSplitWord: bool) -> Scanned:
        """Return whether the run of signs at ``start`` may open emphasis, and whether it may close it."""
        scanned = super().scanDelims(start, canSplitWord)
        end = start + scanned.length
        marker = self.src[start:end]
        before = self.src[start - 1 : start]
        is_product = marker == "*" and before.isdigit() and self.src[end : end + 1].isdigit()
        if is_product or scanned.length > _LONGEST_MARKER:
            return scanned._replace(can_open=False, can_close=False)
        role = self._roles.get(start)
        if role is AsteriskRole.MASKS:
            # The run can still close emphasis that a run of another length opened, as in ***a* b**.
            return scanned._replace(can_open=False)
        if role is not None:
            return scanned._replace(
                can_open=role is AsteriskRole.OPENS, can_close=role is AsteriskRole.CLOSES
            )
        opener, opened_at = self._opened
        self._opened = ("", 0)
        if marker == opener and marker != "_" and "\n" not in self.src[opened_at:start]:
            # CommonMark does not close *注意：*内容, because it expects a space after punctuation.
            return scanned._replace(can_open=False, can_close=True)
        if not before.isalnum() and before not in (")", "%"):
            if scanned.can_open:
                self._opened = (marker, end)
            return scanned
        # Italics are rare in Chinese, so a single asterisk directly after a character never starts them.
        return scanned._replace(can_open=False)
