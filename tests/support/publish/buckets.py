"""Buckets: what a real S3-compatible server on loopback holds, seen without the code that is tested."""

from __future__ import annotations

import gzip
import json
import subprocess
import sys
import time
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path
from typing import Any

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

    def objects(self) -> dict[str, dict[str, Any]]:
        pages = self.client.get_paginator("list_objects_v2").paginate(Bucket=self.name)
        keys = [entry["Key"] for page in pages for entry in page.get("Contents", ())]
        return {key: self.client.get_object(Bucket=self.name, Key=key) for key in keys}

    def contents(self) -> dict[str, bytes]:
        opened = {}
        for key, answer in self.objects().items():
            content = answer["Body"].read()
            opened[key] = gzip.decompress(content) if answer.get("ContentEncoding") == "gzip" else content
        return opened

    def site(self) -> dict[str, bytes]:
        """Return the contents without the program's own index."""
        return {key: content for key, content in self.contents().items() if not key.startswith(".cunwu/")}

    def make_public(self) -> None:
        readable = {"Effect": "Allow", "Principal": "*", "Action": "s3:GetObject", "Resource": "*"}
        policy = json.dumps({"Version": "2012-10-17", "Statement": [readable]})
        self.client.put_bucket_policy(Bucket=self.name, Policy=policy)

    def has_text(self, text: str) -> bool:
        return any(text.encode() in content for content in self.contents().values())


def release_files(target: Path) -> dict[str, bytes]:
    """Return the files that are served from ``target``, without their compressed copies."""
    release = target / "current"
    return {
        path: (release / path).read_bytes()
        for path in files_below(release)
        if not path.endswith((".gz", ".br"))
    }
