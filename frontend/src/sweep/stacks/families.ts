/** Describes the families of metrics whose members add up to a total: misses by cause, and bytes by layer. */
import { causeColor, layerColor, markOf } from '../../canvas/accountColors'
import type { Token } from '../../canvas/theme'
import { STACKED } from '../../wire/measures.gen'

export interface Part {
  metric: string
  title: string
  /** Completes the verb of its family. */
  phrase: string
  color: Token
  mark: string
}

export interface Family {
  /** A sweep document names all parts and their total by this name. */
  name: string
  title: string
  total: string
  /** The metric of which the parts are shown as percentages, and its words. */
  whole: { metric: string; words: string } | null
  /** "Half of the *bytes* *went to* the ring." */
  noun: string
  verb: string
  parts: Part[]
}

/** The engine's families, with the colours and marks of their parts. */
export const FAMILIES: readonly Family[] = Object.entries(STACKED).map(
  ([name, { parts, whole, ...words }]) => ({
    ...words,
    name,
    whole: whole && { metric: whole[0], words: whole[1] },
    parts: Object.entries<readonly [string, string]>(parts).map(([member, [title, phrase]]) => ({
      metric: `${name}.${member}`,
      title,
      phrase,
      color: (name === 'missed_by' ? causeColor : layerColor)(member),
      mark: markOf(member),
    })),
  }),
)

export const familyNamed = (name = ''): Family | undefined => FAMILIES.find((family) => family.name === name)

/** Returns the family of which a metric is a part. */
export const familyOfPart = (metric: string): Family | undefined =>
  FAMILIES.find(({ parts }) => parts.some((part) => part.metric === metric))

/** Returns the metric that stands for a family where a single number is needed, and any other name as it is. */
export const totalOf = (name: string): string => familyNamed(name)?.total ?? name

/** Returns the families that these metrics cover completely. The family whose total is `first` comes first. */
export const familiesAmong = (metrics: readonly string[], first = ''): Family[] =>
  FAMILIES.filter(({ total, parts }) =>
    [total, ...parts.map(({ metric }) => metric)].every((name) => metrics.includes(name)),
  ).toSorted((a, b) => Number(b.total === first) - Number(a.total === first))

/** Replaces the parts of each family by its name, so that a menu stays short. Parts that are `chosen` stay. */
export function byFamily(metrics: readonly string[], chosen: readonly string[]): string[] {
  // The bytes of publications are also the counterpart of the control overhead, which is no part of a stack.
  const stays = (name: string): boolean => chosen.includes(name) || name === 'bytes_for.publications'
  const names = metrics.flatMap((name) => [familyOfPart(name)?.name ?? name, ...(stays(name) ? [name] : [])])
  return [...new Set(names)]
}
