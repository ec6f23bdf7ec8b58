/** Tests the BibTeX entry for a run. */
import { expect, it } from 'vitest'
import { bibtex } from './cite'

const RUN = {
  name: 'Rows & columns {100 %}',
  engine: '1.0.0',
  digest: '9f2c51d08e7ab346',
  end_s: 84.5,
  file: 'rows_columns.json',
  year: 2026,
}

it('the BibTeX entry has the version, digest, scenario and command that reproduce the run', () => {
  expect(bibtex(RUN)).toBe(`@software{ringcast-9f2c51d0,
  author = {{The Ringcast authors}},
  title = {Ringcast: Rows \\& columns 100 \\%},
  version = {1.0.0},
  year = {2026},
  note = {Digest 9f2c51d08e7ab346 at 01:24.500. Scenario: \\texttt{rows\\_columns.json}. Command: \\texttt{ringcast run rows\\_columns.json -{}-until 84.5}}
}
`)
})
