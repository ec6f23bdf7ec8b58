/** Builds a BibTeX entry with everything that is needed to reproduce a run. */
import { clock } from '../util/format'

export interface CitedRun {
  name: string
  engine: string
  digest: string
  /** The moment that the digest is of. */
  end_s: number
  /** Where the scenario was saved. */
  file: string
  /** The file of edited code. */
  plugin?: string
  year: number
}

/** As in CITATION.cff. */
export const AUTHOR = 'The Ringcast authors'

/** Returns the command line that simulates the scenario up to the cited moment. */
export const commandOf = ({ file, end_s, plugin }: Pick<CitedRun, 'file' | 'end_s' | 'plugin'>): string =>
  `ringcast run ${file} --until ${end_s}${plugin ? ` --plugin ${plugin}` : ''}`

/** Escapes TeX's special characters, and removes backslashes and braces. */
const escaped = (text: string): string =>
  text.replace(/[\\{}]/g, '').replace(/[&%$#_~^]/g, (c) => (/[~^]/.test(c) ? `\\${c}{}` : `\\${c}`))

export function bibtex(run: CitedRun): string {
  const title = run.name ? `Ringcast: ${run.name}` : 'Ringcast'
  return [
    `@software{ringcast-${run.digest.slice(0, 8)},`,
    `  author = {{${AUTHOR}}},`,
    `  title = {${escaped(title)}},`,
    `  version = {${run.engine}},`,
    `  year = {${run.year}},`,
    `  note = {Digest ${run.digest} at ${clock(run.end_s, 3)}. Scenario: \\texttt{${escaped(run.file)}}. ` +
      `Command: \\texttt{${escaped(commandOf(run)).replaceAll('--', '-{}-')}}}`,
    '}',
    '',
  ].join('\n')
}
