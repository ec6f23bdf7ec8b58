/** Converts the values of protocol parameters to text. */
import type { Param } from '../wire/messages.gen'

/** Returns a parameter's value in a scenario's `params`, or its default. Null is a value of optional parameters. */
export const paramValue = (params: Record<string, unknown> | undefined, p: Param): unknown =>
  params?.[p.name] === undefined ? p.default : params[p.name]

/** Returns the text that `readParam` reads as this value. */
export function paramText(value: unknown): string {
  if (Array.isArray(value)) return value.length ? value.join(', ') : '[]'
  return typeof value === 'object' && value !== null ? JSON.stringify(value) : String(value ?? '')
}
