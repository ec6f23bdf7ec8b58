/** Builds the scenario of an unsubscription. */

const request = (t: number, what: string, node: string) => ({ t, do: what, node, channel: 'news' })

/** P unsubscribes at 45 s, and F publishes at these `times`. P holds position 29, and the positions 15 to 28 point at it. */
export const leaving = (times: number[], ...later: object[]) => ({
  version: 1,
  seed: 1,
  topology: { kind: 'builtin', name: 'mesh-17' },
  radio: { kind: 'ideal', delay_s: 0.3 },
  protocol: { name: 'psvr', params: { lease_s: 4, forget_s: 12 } },
  events: [
    ...[...'AELP'].map((node) => request(1, 'subscribe', node)),
    ...[request(45, 'unsubscribe', 'P'), ...times.map((t) => request(t, 'publish', 'F'))].toSorted(
      (a, b) => a.t - b.t,
    ),
    ...later,
  ],
  duration_s: 3000,
})
