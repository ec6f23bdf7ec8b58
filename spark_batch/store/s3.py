"""Reads and writes the files of a result folder in an S3 store, through `pyarrow.fs`.

An object appears whole or not at all, so there are no temporary names. Folders exist only as prefixes of object names.
"""

import errno
import os
import re
from collections import deque
from collections.abc import Iterable, Iterator
from concurrent.futures import Future, ThreadPoolExecutor
from contextlib import contextmanager, suppress

import pyarrow as pa
from pyarrow import fs

from engine.core.errors import ScenarioError
from engine.sweeps.files import Files
from spark_batch.store.s3_address import S3Address
from spark_batch.store.s3_proxy import proxy_for

TIMEOUT_S = 10.0
"""The timeout for a connection, and for a transfer that stalls. pyarrow tries a request three times."""
READ_AHEAD = 8
KEYS = "keys that may list, read, write and delete there, in AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY"


class KeysRefused(ScenarioError):
    """The store has answered with 401 or 403."""


class S3Files(Files):
    """A folder in an S3 store. Methods raise FileNotFoundError for a missing file, and ScenarioError for other errors."""

    def __init__(self, store: fs.FileSystem, address: S3Address, option: str, proxy: str = "") -> None:
        self._store, self._address, self._option, self._proxy = store, address, option, proxy

    def __str__(self) -> str:
        return str(self._address)

    def _key(self, name: str) -> str:
        """Return the full path, including the bucket, of a file in this folder."""
        return f"{self._address.root}/{name}"

    @contextmanager
    def _explained(self) -> Iterator[None]:
        """Convert pyarrow's errors in the `with` block to FileNotFoundError or to a ScenarioError that explains them."""
        try:
            yield
        except FileNotFoundError:
            raise FileNotFoundError(errno.ENOENT, os.strerror(errno.ENOENT), str(self)) from None
        except (OSError, pa.ArrowException) as error:
            raise self._error(str(error)) from None

    def _error(self, text: str) -> ScenarioError:
        """Build a ScenarioError from pyarrow's message. Only the code is repeated, since the message may quote the key."""
        address = self._address
        store = f"the store at {address.scheme}://{address.endpoint}" if address.endpoint else "AWS S3"
        store += f", through the proxy {self._proxy}," if self._proxy else ""
        match = re.search(r"AWS Error ([A-Z_]+(?: \(HTTP status \d+\))?)", text)
        code = match[1] if match else "no code"
        error_class = ScenarioError
        if code == "NO_SUCH_BUCKET":
            problem, allowed = f"{store} has no bucket {address.bucket}", "a bucket that exists"
        elif re.search("configured region|PermanentRedirect|AuthorizationHeaderMalformed|status 301", text):
            problem, allowed = "the bucket is in another region", "its region in AWS_REGION"
        elif re.search("ACCESS|SIGNATURE|TOKEN|status 40[13]", code):
            problem, allowed, error_class = f"{store} refuses the keys", KEYS, KeysRefused
        elif code == "NETWORK_CONNECTION" and re.search("curlCode: (35|51|58|60|77)\\b", text):
            # These codes of curl stand for a failed TLS handshake or a problem with a certificate.
            problem = f"no secure connection to {store}"
            allowed = "a certificate that this machine trusts, or http:// in AWS_ENDPOINT_URL"
        elif code in ("NETWORK_CONNECTION", "REQUEST_TIMEOUT"):
            problem, allowed = f"{store} does not answer", "a running store; AWS_ENDPOINT_URL names another"
        else:
            problem, allowed = f"{store} reports an error: {code}", "an S3 store that works and has room"
        allowed += "; or the store's host in NO_PROXY, to reach it directly" if self._proxy else ""
        return error_class(self._option, str(self), allowed, problem)

    def _list(self, key: str, *, recursive: bool = False) -> list[fs.FileInfo]:
        """Return the entries below the path `key`, or an empty list if there is no such folder."""
        with self._explained():
            return list(self._store.get_file_info(fs.FileSelector(key, True, recursive)))

    def _type(self, key: str) -> fs.FileType:
        """Return whether the path is a file, a folder or missing."""
        try:
            with self._explained():
                return self._store.get_file_info(key).type
        except KeysRefused:
            return self._listed_type(key)

    def _listed_type(self, key: str) -> fs.FileType:
        """Return the type of a path by listing its parent.

        Credentials that may list only one folder can get 403 instead of 404 for a missing name.
        """
        entries = self._list(key.rpartition("/")[0] or key)
        return next((entry.type for entry in entries if entry.path == key), fs.FileType.NotFound)

    def check(self) -> None:
        """Raise ScenarioError unless the store answers, accepts the credentials and has the bucket."""
        if self.entries():
            return
        # An empty listing can mean an empty folder or a missing bucket, so ask about the bucket itself.
        bucket = None
        with suppress(ScenarioError):  # keys for one folder may not ask about the bucket
            bucket = self._type(self._address.bucket)
        if bucket == fs.FileType.NotFound:
            raise self._error("AWS Error NO_SUCH_BUCKET")

    def create(self) -> None:
        """Check that the folder's path is not a file. S3 folders need not be created."""
        with suppress(KeysRefused):  # keys for PATH/* may not ask about PATH itself
            if self._address.path and self._has_object(self._address.root):
                raise ScenarioError(self._option, str(self), "an empty or a new folder", "this is a file")

    def _has_object(self, key: str) -> bool:
        """Whether a file exists at this path. This takes one request, whereas `_type` takes three for a missing name."""
        try:
            with self._explained(), self._store.open_input_file(key):
                return True
        except FileNotFoundError:
            return False
        except KeysRefused:
            return bool(self._listed_type(key) == fs.FileType.File)

    def read(self, name: str) -> bytes:
        """Download a file, with a second attempt if reading fails. Raises: FileNotFoundError, ScenarioError"""
        try:
            with self._explained():
                # Opening and reading are two requests. If the file is deleted or replaced between them, reading fails.
                with self._store.open_input_file(self._key(name)) as file, suppress(OSError):
                    return bytes(file.read())
                with self._store.open_input_file(self._key(name)) as file:
                    return bytes(file.read())
        except KeysRefused:
            # Restricted credentials can get 403 instead of 404 for a missing file. A listing tells the two apart.
            if self._listed_type(self._key(name)) == fs.FileType.File:
                raise
        raise FileNotFoundError(errno.ENOENT, os.strerror(errno.ENOENT), f"{self}/{name}")

    def read_each(self, names: Iterable[str]) -> Iterator[bytes]:
        """Yield the contents of these files in order, downloading up to `READ_AHEAD` files in parallel."""
        with ThreadPoolExecutor(READ_AHEAD) as pool:
            pending = deque[Future[bytes]]()
            for name in names:
                pending.append(pool.submit(self.read, name))
                if len(pending) == READ_AHEAD:
                    yield pending.popleft().result()
            while pending:
                yield pending.popleft().result()

    def write(self, name: str, data: bytes) -> None:
        """Upload a file, and wait until the upload has finished."""

        def upload() -> None:
            with self._explained(), self._store.open_output_stream(self._key(name), compression=None) as file:
                file.write(data)

        # Ctrl-C does not reach another thread. Here it could close the stream early, which stores an empty file.
        with ThreadPoolExecutor(1) as pool:
            pool.submit(upload).result()

    def write_once(self, name: str, data: bytes) -> None:
        if not self._has_object(self._key(name)):
            self.write(name, data)

    def exists(self, name: str) -> bool:
        return bool(self._type(self._key(name)) != fs.FileType.NotFound)

    def remove(self, name: str) -> None:
        """Delete a file, or a folder with everything below it, if it exists."""
        kind = self._type(key := self._key(name))
        if kind == fs.FileType.File:
            self._delete(key)
        elif kind == fs.FileType.Directory:
            # One by one: for `delete_dir`, pyarrow omits the Content-MD5 that older stores demand.
            for entry in self._list(key, recursive=True):
                if entry.is_file:
                    self._delete(entry.path)
            with suppress(OSError, pa.ArrowException):  # only empty markers of folders are left
                self._store.delete_dir(key)

    def _delete(self, key: str) -> None:
        with suppress(FileNotFoundError), self._explained():
            self._store.delete_file(key)

    def entries(self) -> list[str]:
        return [entry.base_name for entry in self._list(self._address.root)]

    def names(self, under: str) -> Iterator[str]:
        """Yield the names of all files below `under`, except hidden files. One request lists a thousand files."""
        for entry in self._list(self._key(under), recursive=True):
            name = entry.path.removeprefix(self._key(""))
            if entry.is_file and "/." not in name[len(under) :]:
                yield name


def connect(address: S3Address, option: str) -> S3Files:
    """Connect to the store, check access, and return the folder's files. Raises: ScenarioError, which names `option`."""
    try:
        from pyarrow.fs import S3FileSystem
    except ImportError:
        raise ScenarioError(option, str(address), "pyarrow from PyPI", "this pyarrow has no S3") from None
    proxy = proxy_for(address, option)
    store = S3FileSystem(
        access_key=address.access_key,
        secret_key=address.secret_key,
        region=address.region,
        scheme=address.scheme,
        endpoint_override=address.endpoint,
        connect_timeout=TIMEOUT_S,
        request_timeout=TIMEOUT_S,
        proxy_options=proxy,
        allow_delayed_open=True,  # one request for a small file instead of three
    )
    files = S3Files(store, address, option, f"{proxy['host']}:{proxy['port']}" if proxy else "")
    files.check()
    return files
