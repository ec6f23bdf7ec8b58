// Written by tools/gen_wire.py from engine/documents/secret_fields.py. Do not edit.
/* eslint-disable */

export const SECRETS = {
  "fields": [
    "private_?key",
    "admin_?key",
    "session_?passkey",
    "psk",
    "secret",
    "channel_?url",
    "password",
    "wifi_?password",
    "mqtt_?password",
    "wifi_?psk",
    "wifi_?ssid",
    "fixed_?pin",
    "ble_?pin",
    "username",
    "mqtt_?username"
  ],
  "channels": [
    "\"channels\"\\s*:(?=\\s*\\[\\s*\\{)",
    "ARY psk=\\w+(?=\\s*\\{\\s*\"psk\")"
  ],
  "urls": [
    "meshtastic\\.org\\\\?/[cde]\\\\?/?(?:\\?add=true)?#",
    "meshcore:\\\\?/\\\\?/channel\\\\?/add\\?"
  ],
  "marks": [
    "(?:Nodes in mesh|My info|Preferences)\"?\\s*:\\s*\\{",
    "(?:PRIMARY|SECONDARY) psk=",
    "start of Meshtastic configure yaml",
    "\"(?:private_?key|public_key|wifiPsk|myNodeNum|radio_settings|contacts)\"\\s*:",
    "\"secret\"\\s*:\\s*\"[0-9a-f]{32}\"",
    "meshtastic\\.org\\\\?/[cde]\\\\?/?(?:\\?add=true)?#",
    "meshcore:\\\\?/\\\\?/channel\\\\?/add\\?"
  ]
} as const;
