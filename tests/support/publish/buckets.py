"""Buckets: what a real S3-compatible server on loopback holds, seen without the code that is tested."""

from __future__ import annotations

import gzip
import json
import os
import secrets
import subprocess
import sys
import time
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from functools import cache
from pathlib import Path
from typing import Any

import pytest

from generator.publish.storage.release_folders import files_below


@contextmanager
def s3_service(log: Path) -> Iterator[str]:
    """Run the server, and yield its address."""
    with log.open("wb") as log_file:
        process = subprocess.Popen(
            [sys.executable, "-u", "-m", "moto.server", "-H", "127.0.0.1", "-p", "0"],
            stdout=log_file,
            stderr=log_file,
        )
    try:
        for _ in range(600):
            lines = [line for line in log.read_text().splitlines() if "Running on http" in line]
            if lines:
                break
            time.sleep(0.1)
        yield lines[0].partition("Running on ")[2].strip()
    finally:
        process.kill()
        process.wait()


@dataclass
class Store:
    """A bucket of one test, seen without the code that is tested."""

    service: str
    name: str
    client: Any

    def paths(self) -> list[str]:
        pages = self.client.get_paginator("list_objects_v2").paginate(Bucket=self.name)
        return [entry["Key"] for page in pages for entry in page.get("Contents", ())]

    def text(self, key: str) -> str:
        return _content_of(self.client.get_object(Bucket=self.name, Key=key)).decode()

    def objects(self) -> dict[str, dict[str, Any]]:
        return {key: self.client.get_object(Bucket=self.name, Key=key) for key in self.paths()}

    def contents(self) -> dict[str, bytes]:
        return {key: _content_of(answer) for key, answer in self.objects().items()}

    def site(self) -> dict[str, bytes]:
        """Return the contents without the program's own index."""
        return {key: content for key, content in self.contents().items() if not key.startswith(".cunwu/")}

    def make_public(self) -> None:
        readable = {"Effect": "Allow", "Principal": "*", "Action": "s3:GetObject", "Resource": "*"}
        policy = json.dumps({"Version": "2012-10-17", "Statement": [readable]})
        self.client.put_bucket_policy(Bucket=self.name, Policy=policy)

    def has_text(self, text: str) -> bool:
        return any(text.encode() in content for content in self.contents().values())


def _content_of(answer: dict[str, Any]) -> bytes:
    content = answer["Body"].read()
    return gzip.decompress(content) if answer.get("ContentEncoding") == "gzip" else content


def new_store(service: str) -> Store:
    import boto3

    client = boto3.client("s3", endpoint_url=service)
    name = f"county-{secrets.token_hex(6)}"
    client.create_bucket(Bucket=name)
    return Store(service, name, client)


def use_made_up_keys(monkeypatch: pytest.MonkeyPatch) -> None:
    for name in [name for name in os.environ if name.startswith("AWS_")]:
        monkeypatch.delenv(name)
    monkeypatch.setenv("AWS_ACCESS_KEY_ID", "made-up")
    monkeypatch.setenv("AWS_SECRET_ACCESS_KEY", "made-up")
    monkeypatch.setenv("AWS_DEFAULT_REGION", "us-east-1")
    monkeypatch.setenv("AWS_EC2_METADATA_DISABLED", "true")
    monkeypatch.setenv("AWS_SHARED_CREDENTIALS_FILE", os.devnull)
    monkeypatch.setenv("AWS_CONFIG_FILE", os.devnull)


def share_service_models(monkeypatch: pytest.MonkeyPatch) -> None:
    """Let all clients use one loader. Otherwise each of them parses botocore's description of S3 again."""
    monkeypatch.setattr("botocore.session.create_loader", _loader)


@cache
def _loader(search_path: str | None) -> object:
    from botocore.loaders import create_loader

    return create_loader(search_path)


def release_files(target: Path) -> dict[str, bytes]:
    """Return the files that are served from ``target``, without their compressed copies."""
    release = target / "current"
    return {
        path: (release / path).read_bytes()
        for path in files_below(release)
        if not path.endswith((".gz", ".br"))
    }
