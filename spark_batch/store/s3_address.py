"""Parses addresses in pyarrow's notation, `s3://[KEY:SECRET@]BUCKET/PATH[?OPTIONS]`, and the AWS environment variables.

`pyarrow.fs.FileSystem.from_uri` repeats secrets in its errors, takes no timeouts, and asks AWS for a bucket's region
although AWS_REGION is set.
"""

import re
from collections.abc import Callable, Mapping
from dataclasses import dataclass, field
from urllib.parse import parse_qsl, unquote

from engine.core.errors import ScenarioError
from engine.documents.locations import without_secrets

FORM = "s3://BUCKET/PATH"
OPTIONS = ("endpoint_override", "region", "scheme")
BUCKET = re.compile(r"[A-Za-z0-9][A-Za-z0-9._-]{1,253}[A-Za-z0-9]")
ENDPOINT = re.compile(
    r"(?:(https?)://)?((?:[\w.-]+|\[[0-9a-f:]+\])(?::[0-9]{1,5})?(?:/[\w./-]*)?)", re.I | re.A
)
REGION = re.compile(r"[A-Za-z0-9_-]+")
DEFAULT_REGION = "us-east-1"
"""The region that stores other than AWS expect by default."""


@dataclass(frozen=True)
class S3Address:
    """A folder in a store. Without an endpoint the store is AWS. The AWS SDK looks for a missing region or key."""

    bucket: str
    path: str
    endpoint: str | None = None
    scheme: str = "https"
    region: str | None = None
    access_key: str | None = field(default=None, repr=False)
    secret_key: str | None = field(default=None, repr=False)

    @property
    def root(self) -> str:
        """The folder as pyarrow names it."""
        return f"{self.bucket}/{self.path}".rstrip("/")

    def __str__(self) -> str:
        return "s3://" + self.root.replace("%", "%25").replace("?", "%3F")


def is_s3(text: str) -> bool:
    """Whether this is meant as an address in S3."""
    return text.strip().lower().startswith("s3://")


def parse(text: str, option: str, env: Mapping[str, str]) -> S3Address:
    """Parse an S3 address. Its options override the environment variables in `env`. Raises: ScenarioError"""

    def refused(problem: str, allowed: str) -> ScenarioError:
        """Return the error for this address, with its secrets removed."""
        return ScenarioError(option, without_secrets(text), allowed, problem)

    # The form is s3://[KEY:SECRET@]BUCKET/PATH[?OPTIONS].
    location, _, query = text.strip()[len("s3://") :].partition("?")
    authority, _, path = location.partition("/")
    credentials, _, bucket = authority.rpartition("@")
    access_key, _, secret_key = map(unquote, credentials.partition(":"))
    if not BUCKET.fullmatch(bucket):
        # An unescaped / or ? in the credentials ends the authority early, which moves the @ into the rest.
        if "@" in path + query:
            raise refused(
                "a / or ? in the key", "%2F and %3F in their place, or the keys in the AWS variables"
            )
        allowed = (
            f"{FORM}, where a bucket has 3 characters or more; the store's host goes in AWS_ENDPOINT_URL"
        )
        raise refused("no name of a bucket after s3://", allowed)
    if credentials and not (access_key and secret_key):
        raise refused("half of a key", "s3://KEY:SECRET@BUCKET/PATH, or the keys in the AWS variables")
    parts = [part for part in unquote(path, errors="surrogateescape").split("/") if part]
    if any(part in (".", "..") or "\\" in part or not part.isprintable() for part in parts):
        raise refused(
            "not a path in a bucket",
            "names in UTF-8 between slashes, without ., .., \\ or control characters",
        )
    endpoint, scheme, region = _store(query, env, refused)
    return S3Address(
        bucket, "/".join(parts), endpoint, scheme, region, access_key or None, secret_key or None
    )


def _store(
    query: str, env: Mapping[str, str], refused: Callable[[str, str], ScenarioError]
) -> tuple[str | None, str, str | None]:
    """Return the endpoint, the scheme and the region that an address's options and the environment give."""

    def variable(*names: str) -> str | None:
        """Return the value of the first of these environment variables that is not empty, or None."""
        return next(filter(None, (env.get(name, "").strip() for name in names)), None)

    pairs = parse_qsl(query, keep_blank_values=True)
    options = dict(pairs)
    if len(options) < len(pairs) or not all(name in OPTIONS and value for name, value in pairs):
        raise refused("an unknown, empty or repeated option", f"after the ?: {', '.join(OPTIONS)}")
    endpoint = options.get("endpoint_override") or variable("AWS_ENDPOINT_URL_S3", "AWS_ENDPOINT_URL")
    scheme = options.get("scheme", "https")
    if scheme not in ("http", "https"):
        raise refused("an unknown scheme among the options", "scheme=http or scheme=https")
    if endpoint is not None:
        if not (match := ENDPOINT.fullmatch(endpoint)):
            allowed = "https://HOST:PORT or http://HOST:PORT in AWS_ENDPOINT_URL or endpoint_override"
            raise refused("the endpoint is not the address of a store", allowed)
        # The groups are the optional scheme, which overrides the option `scheme`, and the rest of the endpoint.
        scheme, endpoint = (match[1] or scheme).lower(), match[2].rstrip("/")
    region = options.get("region") or variable("AWS_REGION", "AWS_DEFAULT_REGION")
    if region is not None and not REGION.fullmatch(region):
        raise refused("the region is not a name", "a region such as eu-central-1 in AWS_REGION or region")
    if region is None and endpoint is not None:
        region = DEFAULT_REGION
    return endpoint, scheme, region
