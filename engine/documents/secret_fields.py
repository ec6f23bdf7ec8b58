"""Lists the secret fields in the exports of Meshtastic and MeshCore, and the marks by which such a file is recognised.

The web UI blanks these fields before an upload, and gets the lists from `tools.gen_wire`. The patterns must therefore mean
the same in Python and in JavaScript. They ignore case.
"""

FIELDS = (
    *("private_?key", "admin_?key", "session_?passkey", "psk", "secret", "channel_?url"),
    *("password", "wifi_?password", "mqtt_?password", "wifi_?psk", "wifi_?ssid", "fixed_?pin", "ble_?pin"),
    *("username", "mqtt_?username"),
)
"""The names of fields whose values are secret, in JSON or in the YAML of `meshtastic --export-config`."""
CHANNELS = (r'"channels"\s*:(?=\s*\[\s*\{)', r'ARY psk=\w+(?=\s*\{\s*"psk")')
"""The text before channels. Their names are secret too, because MeshCore derives a key from a name such as `#local`."""
URLS = (r"meshtastic\.org\\?/[cde]\\?/?(?:\?add=true)?#", r"meshcore:\\?/\\?/channel\\?/add\?")
"""The beginnings of the URLs that contain channels with their keys."""
EXPORT_MARKS = (
    r'(?:Nodes in mesh|My info|Preferences)"?\s*:\s*\{',
    r"(?:PRIMARY|SECONDARY) psk=",
    r"start of Meshtastic configure yaml",
    r'"(?:private_?key|public_key|wifiPsk|myNodeNum|radio_settings|contacts)"\s*:',
    r'"secret"\s*:\s*"[0-9a-f]{32}"',
    *URLS,
)
"""Each section of an export has one of these marks. The web UI changes no file without a mark."""
