/** Lists the built-in lessons. */
import { readdirSync } from 'node:fs'
import { resolve } from 'node:path'

export const LESSONS = readdirSync(resolve(import.meta.dirname, '../backend/lessons'))
  .filter((file) => file.endsWith('.md'))
  .map((file) => file.replace(/^\d+-|\.md$/g, ''))
