/** Converts the values of protocol parameters to and from the text that a user types. */
import type { Param } from '../wire/messages.gen'

/** Whether a parameter takes only finite numbers, so that a number field can show all its values. */
export const isNumeric = ({ kind, optional, infinities }: Param): boolean =>
  (kind === 'int' || kind === 'float') && !optional && !infinities

/** Returns a parameter's value in a scenario's `params`, or its default. Null is a value of optional parameters. */
export const paramValue = (params: Record<string, unknown> | undefined, p: Param): unknown =>
  params?.[p.name] === undefined ? p.default : params[p.name]

/** Splits a list at its commas, except within brackets, as in the node name "(0, 1)". */
export const itemsOf = (text: string): string[] =>
  (text.match(/(?:\[.*?\]|\(.*?\)|\{.*?\}|[^,])+/g) ?? []).map((item) => item.trim()).filter(Boolean)

/** Returns the text that `readParam` reads as this value. */
export function paramText(value: unknown): string {
  if (Array.isArray(value)) return value.length ? value.join(', ') : '[]'
  return typeof value === 'object' && value !== null ? JSON.stringify(value) : String(value ?? '')
}

/** Reads a typed value. Text that is no valid value stays as it is, so that the server explains what is allowed. */
export function readParam(p: Param, typed: string): unknown {
  const text = typed.trim()
  if (!text && p.optional) return null
  if (p.kind === 'int' || p.kind === 'float')
    return text && Number.isFinite(Number(text)) ? Number(text) : text.replace(/∞|infinity/i, 'inf')
  if (!p.is_set || text.endsWith('*')) return text
  const share = /^\{"share":\s*([\d.]+)\}$/.exec(text)
  if (share) return { share: Number(share[1]) }
  return itemsOf(text.replace(/^\[(.*)\]$/, '$1')).map((name) => name.replace(/^"(.*)"$/, '$1'))
}
