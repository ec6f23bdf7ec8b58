/** Makes text safe for XML files. */

/** XML 1.0 has no way to write most control characters, U+FFFE, U+FFFF or half a surrogate pair. */
const FORBIDDEN = /[^\t\n\r\u0020-\ud7ff\ue000-\ufffd\u{10000}-\u{10ffff}]/gu

/** The text with a blank for each character that would make an XML file unreadable. */
export const validXml = (text: string): string => text.replace(FORBIDDEN, ' ')
