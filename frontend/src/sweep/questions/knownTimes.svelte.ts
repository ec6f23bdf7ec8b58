/** Fetches and caches the automatic values that the ready questions need to place their faults. */
import { SvelteMap } from 'svelte/reactivity'
import { sweepsApi } from '../api'
import type { Ranges } from '../automatic'
import { canonicalJson } from '../compositeAxes'
import type { SweepDocument } from '../document'
import type { Situation } from './situation'

export class KnownTimes {
  private readonly answers = new SvelteMap<string, Ranges>()
  private readonly asked = new Set<string>()

  /** Returns what `build` makes of the answers so far, and the sweeps about which the server has yet to answer. */
  built<T>(build: (automaticOf: Situation['automaticOf']) => T): { result: T; missing: SweepDocument[] } {
    const missing: SweepDocument[] = []
    const result = build((document) => {
      const answer = this.answers.get(canonicalJson(document))
      if (!answer) missing.push(document)
      return answer ?? {}
    })
    return { result, missing }
  }

  /** Asks the server once about a sweep. If that fails, the answer has no values, and this throws ApiError. */
  async fetch(document: SweepDocument): Promise<void> {
    const key = canonicalJson(document)
    if (this.asked.has(key)) return
    this.asked.add(key)
    let values: Ranges = {}
    try {
      ;({ values } = await sweepsApi.automatic(document))
    } finally {
      this.answers.set(key, values)
    }
  }
}
