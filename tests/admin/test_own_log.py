"""Only the server adds to its log, and a rollback says on the site what it took back."""

from __future__ import annotations

import pytest

from generator.core.values.publication_log import NAME as LOG
from tests.support.publish.hooked_server import published_server

pytestmark = pytest.mark.slow


def test_a_line_of_the_log_that_the_server_did_not_write_is_refused(tmp_path_factory):
    server = published_server(tmp_path_factory)
    server.append(LOG, server.last_line().decode())
    server.commit()

    done = server.attempt("origin", "main")

    assert done.returncode != 0
    assert "push-log" in done.stderr
