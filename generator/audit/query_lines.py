"""The thresholds of the red flags that the example queries of an export repeat."""

from __future__ import annotations

from generator.audit.flags.payments.round_sums import RoundSum
from generator.audit.flags.payments.split_spending import SplitSpending
from generator.render.exports.export_county import QueryLines

QUERY_LINES = QueryLines(SplitSpending.lower_line, RoundSum.least)
