"""Creates and stores the self-signed certificate for `--https`. It is reused, so that a browser warns only once."""

import ipaddress
import os
from collections.abc import Collection
from datetime import UTC, datetime, timedelta
from pathlib import Path

from cryptography import x509
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import ec

from backend.http.addresses import is_address

SUBJECT = x509.Name([x509.NameAttribute(x509.NameOID.COMMON_NAME, "Ringcast")])
VALID = timedelta(days=365)
MARGIN = timedelta(days=7)
"""A certificate is backdated by this time, to allow for wrong clocks, and is replaced this long before it expires."""


def ensure(file: Path, hosts: Collection[str]) -> None:
    """Write a key and a certificate for these names and addresses, unless the file has a valid one.

    A file that this module has not written is kept beside the new one: it may hold somebody's only copy of a key.
    """
    names: list[x509.GeneralName] = [
        x509.IPAddress(ipaddress.ip_address(host)) if is_address(host) else x509.DNSName(host)
        for host in sorted(hosts)
        if host.isascii()
    ]
    if not _covers(file, names):
        if file.exists() and not _is_own(file):
            file.rename(file.with_name(f"{file.name}.replaced-{datetime.now(UTC):%Y%m%d-%H%M%S-%f}"))
        # The file contains the private key, so it is created with access for its owner only.
        with os.fdopen(os.open(file, os.O_CREAT | os.O_WRONLY | os.O_TRUNC, 0o600), "wb") as out:
            out.write(_make(names))


def fingerprint(file: Path) -> str:
    """Return the SHA-256 fingerprint of the certificate, as browsers show it."""
    return x509.load_pem_x509_certificate(file.read_bytes()).fingerprint(hashes.SHA256()).hex()


def _is_own(file: Path) -> bool:
    """Return whether the file holds a certificate that Ringcast issued."""
    try:
        return x509.load_pem_x509_certificate(file.read_bytes()).issuer == SUBJECT
    except ValueError:
        return False


def _covers(file: Path, names: list[x509.GeneralName]) -> bool:
    """Return whether the file holds a certificate for all these names that does not expire within `MARGIN`."""
    try:
        certificate = x509.load_pem_x509_certificate(file.read_bytes())
        covered = certificate.extensions.get_extension_for_class(x509.SubjectAlternativeName).value
    except FileNotFoundError, ValueError, x509.ExtensionNotFound:
        return False
    return set(names) <= set(covered) and datetime.now(UTC) + MARGIN < certificate.not_valid_after_utc


def _make(names: list[x509.GeneralName]) -> bytes:
    """Return a new private key and a self-signed certificate for these names, in PEM format."""
    key, now = ec.generate_private_key(ec.SECP256R1()), datetime.now(UTC)
    certificate = (
        x509.CertificateBuilder()
        .subject_name(SUBJECT)
        .issuer_name(SUBJECT)
        .public_key(key.public_key())
        .serial_number(x509.random_serial_number())
        .not_valid_before(now - MARGIN)
        .not_valid_after(now + VALID)
        .add_extension(x509.SubjectAlternativeName(names), critical=False)
        # The certificate cannot sign others, so trusting it means trusting only this server.
        .add_extension(x509.BasicConstraints(ca=False, path_length=None), critical=True)
        .add_extension(x509.ExtendedKeyUsage([x509.OID_SERVER_AUTH]), critical=False)
        .sign(key, hashes.SHA256())
    )
    pem = serialization.Encoding.PEM
    private = key.private_bytes(pem, serialization.PrivateFormat.PKCS8, serialization.NoEncryption())
    return private + certificate.public_bytes(pem)
