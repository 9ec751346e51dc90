"""The villages and offices of the sample county."""

from __future__ import annotations

VILLAGES = ("county", "baiyun", "hexin", "shiqiao", "qingxi", "qingshi", "zhuyuan")
