"""Finds the proxy for an S3 store in the environment variables that pip and curl read, but pyarrow ignores."""

from contextlib import suppress
from ipaddress import ip_address, ip_network
from typing import Any
from urllib.parse import unquote, urlsplit
from urllib.request import getproxies, proxy_bypass

from engine.core.errors import ScenarioError
from engine.documents.locations import without_secrets
from spark_batch.store.s3_address import DEFAULT_REGION, S3Address

PORTS = {"http": 80, "https": 443}


def proxy_for(address: S3Address, option: str) -> dict[str, Any] | None:
    """Return pyarrow's `proxy_options` for the store, from HTTP_PROXY, HTTPS_PROXY, ALL_PROXY and NO_PROXY.

    Return None for a direct connection. Raises: ScenarioError, which names `option`, if the proxy is unusable.
    """
    # The keys are the names of the variables without _PROXY: "http", "https", "all" and "no".
    proxies = getproxies()
    variable = address.scheme if address.scheme in proxies else "all"
    endpoint = address.endpoint or f"{address.bucket}.s3.{address.region or DEFAULT_REGION}.amazonaws.com"
    if variable not in proxies or _is_exempt(endpoint.partition("/")[0], proxies.get("no", "")):
        return None
    proxy_url = proxies[variable].strip()
    proxy_url = proxy_url if "://" in proxy_url else f"http://{proxy_url}"
    with suppress(ValueError):
        proxy = urlsplit(proxy_url)
        if proxy.scheme in PORTS and proxy.hostname:
            return {
                "scheme": proxy.scheme,
                "host": f"[{proxy.hostname}]" if ":" in proxy.hostname else proxy.hostname,
                "port": proxy.port or PORTS[proxy.scheme],
                "username": unquote(proxy.username or ""),
                "password": unquote(proxy.password or ""),
            }
    if variable == "all":  # often a SOCKS proxy that is meant for other programs
        return None
    allowed = "http://HOST:PORT or https://HOST:PORT, or the store's host in NO_PROXY"
    problem = f"the proxy in {variable.upper()}_PROXY cannot be used for S3"
    raise ScenarioError(option, without_secrets(proxy_url), allowed, problem)


def _is_exempt(place: str, no_proxy: str) -> bool:
    """Whether NO_PROXY covers HOST[:PORT]. urllib knows names, but not networks such as 10.0.0.0/8."""
    for entry in no_proxy.split(","):
        with suppress(ValueError):
            if ip_address(urlsplit(f"//{place}").hostname or "") in ip_network(entry.strip(), strict=False):
                return True
    return bool(proxy_bypass(place))
