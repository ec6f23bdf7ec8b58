/** Tests that the secrets of a device's export are blanked before an upload, and that nothing else changes. */
import { gzipSync } from 'node:zlib'
import { expect, it } from 'vitest'
import { withoutSecrets } from './secrets'

/** In these texts, each secret is between « and ». */
const INFO = `Connected to radio
My info: { "myNodeNum": 1 }
Nodes in mesh: {
  "!1": { "num": 1, "user": { "longName": "\\"psk\\": é, password: x", "publicKey": "abc=" } },
  "!2": { "num": 2, "user": { "longName": "PRIMARY psk=a {" }, "position": { "latitude": 47.1 } }
}
Preferences: {
  "network": { "wifiSsid": "«Home»", "wifiPsk": "«a\\"b丢c»" },
  "security": { "privateKey": "«Zq9Z+/A=»", "adminKey": [«"Zq9Z", "]"»] }
}
Module preferences: { "mqtt": { "password": "«large4cats»", "enabled": true } }
Channels:
  Index 0: PRIMARY psk=secret {« "psk": "Zq9Z", "name": "ours", "moduleSettings": { "a": 1 } »}
Primary channel URL: https://meshtastic.org/e/#«CgMSAQ-_»
«EgQIATgB»
Complete URL (includes all channels): https://meshtastic.org/e/?add=true#«CgMSAQ»
`
const EXPORTS = {
  info: INFO,
  'one line': INFO.replace('\n«EgQIATgB»', '').replaceAll('\n', ' '),
  coloured: INFO.replaceAll('": ', '"\x1b[0m:\x1b[1;32m '),
  'cut off': 'Preferences: { "security": { "privateKey": "«Zq9»',
  MeshCore: `{"private_key":"«9f8e»","channels":[«{"name":"#ours","secret":"9f8e"}»],"contacts":[{"name":"a"}]}`,
  'only channels': `{"channels":[«{"name":"#ours","secret":"${'9f'.repeat(16)}"}»]}`,
  'a channel’s link': `{"link":"meshcore://channel/add?«name=St.Gallen~(1)&secret=9f8e»","contacts":[]}`,
  '--export-config': `# start of Meshtastic configure yaml
channel_url:« https://meshtastic.org/e/#CgMS»
config:
  security:
    adminKey:
«    - base64:Zq9Z»
    privateKey:« base64:Zq9Z»
    serialEnabled: true
`,
}
const marked = (text: string): string => text.replaceAll(/[«»]/g, '')
const blanked = (text: string): string => text.replaceAll(/«(.*?)»/g, (_, x: string) => ' '.repeat(x.length))
const utf32 = (text: string): Buffer => Buffer.from(Uint32Array.from(text, (x) => x.charCodeAt(0)).buffer)
const ENCODINGS: Record<string, (text: string) => Buffer> = {
  'one byte': (text) => Buffer.from(text.replace('丢', 'ä'), 'latin1'),
  PowerShell: (text) => Buffer.from(`\ufeff${text.replaceAll('\n', '\r\n')}`, 'utf16le'),
  'UTF-16-BE': (text) => Buffer.from(text, 'utf16le').swap16(),
  'UTF-32-LE': utf32,
  'UTF-32-BE': (text) => utf32(text).swap32(),
  appended: (text) => Buffer.concat([Buffer.from('abc\n'), Buffer.from(text, 'utf16le')]),
}

async function sent(bytes: Buffer | string): Promise<string> {
  const file = await withoutSecrets(new Blob([new Uint8Array(Buffer.from(bytes))]))
  return Buffer.from(await file.arrayBuffer()).toString('latin1')
}

it.each(Object.entries(EXPORTS))('blanks exactly the secrets of %s, in every encoding', async (_, text) => {
  for (const [name, encode] of Object.entries(ENCODINGS)) {
    expect(await sent(encode(marked(text))), name).toBe(encode(blanked(text)).toString('latin1'))
  }
})

it('leaves valid JSON in place of a number', async () => {
  const text = await sent('{"Preferences": {"fixedPin": 123456, "bluetooth": {"fixedPin":654321}}}')
  expect(JSON.parse(text)).toEqual({ Preferences: { fixedPin: 0, bluetooth: { fixedPin: 0 } } })
})

it('unpacks an export, and refuses it if it is cut off', async () => {
  const packed = gzipSync(marked(EXPORTS.MeshCore))
  expect(await sent(packed)).toBe(blanked(EXPORTS.MeshCore))
  await expect(sent(packed.subarray(0, -4))).rejects.toThrow('has secret keys')
})

it.each([
  '',
  'id,x,y,password\nsecret,0,0,psk\n',
  '{"secret": ["psk"], "psk": ["password"], "password": []}',
  '{"channels": [{"name": "weather"}], "nodes": []}',
  '{"contacts": [{"public_key": "ab", "name": "Mill"}]}',
  gzipSync('source,target\na,b\n'),
  gzipSync('source,target\na,b\n').subarray(0, 15),
])('sends another file as it is: %#', async (content) => {
  const file = new Blob([new Uint8Array(Buffer.from(content))])
  expect(await withoutSecrets(file)).toBe(file)
})
