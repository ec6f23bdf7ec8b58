/** Finds the functions of a Python file, so that the Code view can jump to them. */

export interface Rule {
  name: string
  /** Of its `def`, from 1. */
  line: number
}

/** The functions at the top level and the methods of classes, in their order. */
export function rulesOf(text: string): Rule[] {
  /** A function that is indented further is inside a rule. */
  let deepest = 0
  return text.split('\n').flatMap((line, k) => {
    if (line.startsWith('class ')) deepest = Infinity
    const [, indent = '', name] = /^(\s*)def (\w+)\(/.exec(line) ?? []
    if (!name || indent.length > deepest) return []
    deepest = indent.length
    return [{ name, line: k + 1 }]
  })
}

/** The function that a line of code belongs to. */
export const ruleAt = (rules: readonly Rule[], line: number): Rule | undefined =>
  rules.findLast((rule) => rule.line <= line)

/** Formats line numbers as ranges, such as "3 to 5, 9", for readers who cannot see the marks. */
export function linesText(lines: readonly number[]): string {
  const ranges: [number, number][] = []
  for (const line of [...new Set(lines)].toSorted((a, b) => a - b)) {
    const last = ranges.at(-1)
    if (last?.[1] === line - 1) last[1] = line
    else ranges.push([line, line])
  }
  return ranges.map(([from, to]) => (from === to ? from : `${from} to ${to}`)).join(', ')
}

/** Groups line numbers by the function that contains them. */
export function byRule(
  rules: readonly Rule[],
  lines: readonly number[],
): { name: string; lines: number[] }[] {
  const found = new Map<Rule | undefined, number[]>()
  for (const line of lines) found.set(ruleAt(rules, line), [...(found.get(ruleAt(rules, line)) ?? []), line])
  return [...found].map(([rule, own]) => ({ name: rule?.name ?? `line ${own[0]}`, lines: own }))
}

/** Returns the last component of a path. */
export const baseName = (file: string): string => file.slice(file.lastIndexOf('/') + 1)
