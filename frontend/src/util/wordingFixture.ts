/** Pins a module's sentences in one file. After a rewording, `npx vitest run --root frontend -u` rewrites that file. */
import { expect } from 'vitest'

/** Compares the text of each named case with its line in `wording/NAME.txt` beside the test. */
export const expectWording = (name: string, cases: Record<string, string>): Promise<void> =>
  expect(
    Object.entries(cases)
      .map(([title, text]) => `[${title}] ${text.trim().replaceAll('\n', ' | ')}`.trim() + '\n')
      .join(''),
  ).toMatchFileSnapshot(`wording/${name}.txt`)
