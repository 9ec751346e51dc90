"""Addresses of buckets: what each service asks of a request, seen before anything is sent."""

from __future__ import annotations

import base64
import hashlib

import pytest

from generator.publish.mirrors.bucket_client import Bucket
from tests.support.publish.line import Line


@pytest.fixture(autouse=True)
def key(monkeypatch: pytest.MonkeyPatch) -> None:
    for name in ("AWS_ACCESS_KEY_ID", "AWS_SECRET_ACCESS_KEY"):
        monkeypatch.setenv(name, "made-up")
    monkeypatch.setenv("AWS_DEFAULT_REGION", "oss")


@pytest.mark.usefixtures("system_tools")
def test_a_request_that_deletes_carries_the_checksum_that_older_services_ask_for():
    bucket = Bucket("s3://gongkai", "https://oss-cn-chengdu.aliyuncs.com")
    line = Line(bucket)

    bucket.remove(["a.html", "b.html"])

    body = line.sent[0].body
    digest = hashlib.md5(body, usedforsecurity=False).digest()
    assert line.sent[0].headers["Content-MD5"] == base64.b64encode(digest)
