/** Parses a Python file to find what to fold, where to begin reading, and where a breakpoint stops. */
import { pythonLanguage } from '@codemirror/lang-python'
import { Text } from '@codemirror/state'
import { rulesOf } from './rules'

export type Part = 'description' | 'imports' | 'declarations'

/** Lines count from 1, and both ends are included. */
export interface Lines {
  first: number
  last: number
}

type Node = ReturnType<typeof pythonLanguage.parser.parse>['topNode']

const childrenOf = (node: Node | null): Node[] => {
  const found = []
  for (let child = node?.firstChild; child; child = child.nextSibling) found.push(child)
  return found
}

const isDocstring = (node: Node): boolean =>
  node.name === 'ExpressionStatement' && node.firstChild?.name === 'String'

const functionOf = (node: Node): Node | null =>
  node.name === 'FunctionDefinition' ? node : node.getChild('FunctionDefinition')

/** Returns the members of a class that has methods. Any other statement is returned as a list of itself. */
function membersOf(node: Node): Node[] {
  const definition = node.name === 'ClassDefinition' ? node : node.getChild('ClassDefinition')
  const members = childrenOf(definition?.getChild('Body') ?? null).filter(({ name }) => name !== ':')
  return members.some(functionOf) ? members : [node]
}

function parse(text: string): { top: Node[]; linesOf: (node: Node) => Lines } {
  const doc = Text.of(text.split('\n'))
  const linesOf = ({ from, to }: Node): Lines => ({
    first: doc.lineAt(from).number,
    last: doc.lineAt(from + text.slice(from, to).trimEnd().length).number,
  })
  return { top: childrenOf(pythonLanguage.parser.parse(text).topNode), linesOf }
}

/**
 * Returns the multi-line ranges to fold: docstrings, imports and declarations. Consecutive imports or declarations form
 * one range. A class with methods stays open.
 */
export function foldsOf(text: string): (Lines & { part: Part })[] {
  const { top, linesOf } = parse(text)
  const found: (Lines & { part: Part })[] = []
  let open: Part | null = null
  for (const [k, node] of top.filter(({ name }) => name !== 'Comment').entries()) {
    const members = membersOf(node)
    if (members.some(functionOf)) {
      for (const member of members) {
        const body = functionOf(member)?.getChild('Body')
        const head = body ? childrenOf(body).find(({ name }) => name.endsWith('Statement')) : member
        if (head && isDocstring(head)) found.push({ ...linesOf(head), part: 'description' })
      }
      open = null
      continue
    }
    const part =
      k === 0 && isDocstring(node)
        ? 'description'
        : node.name === 'ImportStatement'
          ? 'imports'
          : 'declarations'
    const previous = found.at(-1)
    if (previous && part === open) previous.last = linesOf(node).last
    else found.push({ ...linesOf(node), part })
    open = part
  }
  return found.filter(({ first, last }) => last > first)
}

/**
 * The lines at which a breakpoint on this line stops. On a `def`, that is the whole function. A line without a statement
 * of its own, such as a comment or `else:`, stands for the next statement. Empty: no rule can execute the line.
 */
export function stopLines(text: string, line: number): number[] {
  const { top, linesOf } = parse(text)
  const owner = top
    .flatMap(membersOf)
    .find((node) => linesOf(node).first <= line && line <= linesOf(node).last)
  const body = owner && functionOf(owner)?.getChild('Body')
  if (!body) return []
  const starts: number[] = []
  let within = 0
  const visit = (node: Node): void => {
    if (node.name.endsWith('Statement') && !isDocstring(node)) {
      const { first, last } = linesOf(node)
      const inner = node.getChild('Body')
      starts.push(first)
      if (first <= line && line <= (inner ? linesOf(inner).first : last)) within = first
    } else if (node.name === 'elif') starts.push(linesOf(node).first)
    childrenOf(node).forEach(visit)
  }
  visit(body)
  if (line <= linesOf(body).first) return [...new Set(starts)]
  const next = within || starts.find((start) => start >= line)
  return next ? [next] : []
}

/** The line of the rule with this name, or else of a rule that is named like a handler of publications. */
export function startLine(text: string, name = ''): number {
  const rules = rulesOf(text)
  const named = [name, 'on_pub', 'on_publish'].flatMap((one) => rules.filter((rule) => rule.name === one))
  return (named[0] ?? rules[0])?.line ?? 1
}
