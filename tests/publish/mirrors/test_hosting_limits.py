"""Which files count towards the size limits of static hosts."""

from __future__ import annotations

from pathlib import Path

import pytest

from generator.publish.mirrors.hosting_limits import exceeded_limits
from generator.publish.site_size import MB


@pytest.mark.parametrize("suffix", [".gz", ".br"])
def test_a_compressed_copy_does_not_count_towards_the_size_of_a_site(tmp_path: Path, suffix: str):
    # GitLab's limit is 100 MB.
    for name, megabytes in {"index.html": 99, f"index.html{suffix}": 10}.items():
        with (tmp_path / name).open("wb") as file:
            file.truncate(megabytes * MB)

    assert list(exceeded_limits(tmp_path)) == []
