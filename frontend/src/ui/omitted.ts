/** Words the value of a form's field that the document omits. */
import { paramText } from '../run/paramText'

/** The value of the option that omits a choice. */
export const OMITTED = '(omitted)'

function valueText(value: unknown, unit: string): string {
  const number = typeof value === 'number' && value.toLocaleString('en-GB', { maximumSignificantDigits: 6 })
  return `${number || paramText(value)} ${unit}`.trim()
}

/** Returns the text for an empty field, such as "automatic: 40 s" or "default: 3". It is empty without such a value. */
export function omittedText(automatic: unknown, usual: unknown, unit = ''): string {
  if (automatic !== undefined) return `automatic: ${valueText(automatic, unit)}`
  return usual === null || usual === undefined || usual === '' ? '' : `default: ${valueText(usual, unit)}`
}
