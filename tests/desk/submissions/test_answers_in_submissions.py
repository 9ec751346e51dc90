"""A clerk's answers go with her tables, and never into the public repository."""

from __future__ import annotations

from pathlib import Path

import pytest

from generator.desk.submission_service import GitRefusedError, NewSubmission, Submission
from tests.support.desk.county import CLERK, MORNING, new_county
from tests.support.git.repositories import Repo

pytestmark = pytest.mark.slow

ANSWERS = 'finance:\n  "类别:支出":\n    "付护林员张有财工资": "公益事业"\n'.encode()


@pytest.mark.parametrize("has_git", [True, False])
def test_answers_reach_the_private_root_when_the_public_table_is_approved(tmp_path: Path, has_git: bool):
    county = new_county(tmp_path)
    county.repo.git("rm", "-r", "--quiet", "--cached", "content_private")
    (county.root / ".gitignore").write_text("/content_private/\n")
    county.repo.commit("名单另放")
    if has_git:
        Repo(county.root / "content_private").commit("名单")
    reviewer = county.enrol()
    path = county.root / "content_private/qingxi/qingshi/answers.yaml"

    handed = county.office.hand_in(NewSubmission((county.table(),), CLERK, beside={path: ANSWERS}), MORNING)
    assert isinstance(handed, Submission)
    assert not path.exists()
    county.sign_off(handed.name, reviewer)

    assert path.read_bytes() == ANSWERS
    assert "answers.yaml" not in county.repo.git("log", "--all", "--name-only")


def test_answers_are_refused_among_the_public_records(tmp_path: Path):
    county = new_county(tmp_path)
    beside = {county.root / "content/qingxi/qingshi/answers.yaml": ANSWERS}

    with pytest.raises(GitRefusedError, match="不能随表提交"):
        county.office.hand_in(NewSubmission((county.table(),), CLERK, beside=beside), MORNING)
