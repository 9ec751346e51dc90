"""A connection to a bucket that a test controls."""

from __future__ import annotations

from typing import Any

from generator.publish.mirrors.bucket_client import Bucket


class Line:
    """Takes requests in the place of the network."""

    def __init__(self, bucket: Bucket) -> None:
        self.sent: list[Any] = []
        bucket._client.meta.events.register("before-send.s3", self.take)

    def take(self, request: Any, **_others: object) -> Any:
        from botocore.awsrequest import AWSResponse

        self.sent.append(request)
        answer = AWSResponse(request.url, 200, {}, None)
        answer._content = b"<DeleteResult/>"
        return answer
