/** Words the next hops towards a subscriber, and the migration that has turned them. Nodes are indices into `world`. */
import type { World } from '../run/model'
import type { Story } from '../story/scene'
import { nodeWords, say, sentence, type Words } from '../story/words'
import { andList, called, count, plural } from '../util/format'
import type { Migration, NextHops } from '../wire/messages.gen'

export type Named = Pick<World, 'ids' | 'names'>

export const nameOf = ({ names }: Named, v: number): string => called(names[v] ?? '?')
export const wordsOf = ({ ids, names }: Named, v: number): Words =>
  nodeWords(ids[v] ?? '', () => names[v] ?? '?')

/** Says where the migration's message went, and which stored publications followed. */
function details(world: Named, { node, parent, message, sent, turned, stored }: Migration): string {
  const old = turned.find(({ before }) => before === node)
  const messages = plural(sent, `${message} message`)
  const route =
    old && old.node !== parent
      ? `${messages} went via its new parent ${nameOf(world, parent)} to its old neighbour ${nameOf(world, old.node)}.`
      : `Its new parent is ${nameOf(world, parent)}, and ${messages} ${sent === 1 ? 'was' : 'were'} sent.`
  const all = stored.reduce((sum, one) => sum + one.count, 0)
  const senders = andList(stored.map((one) => nameOf(world, one.node)))
  return all ? `${route} Then ${senders} sent ${plural(all, 'stored publication')}.` : route
}

/** Lists the hops for a screen reader. */
export function hopsText(world: Named, { subscriber, brokers, hops, migration }: NextHops): string {
  const entries = brokers.flatMap((v, k) => {
    const turn = migration?.turned.find(({ node, after }) => node === v && after === hops[k])
    const before = turn && turn.before >= 0 ? ` instead of ${nameOf(world, turn.before)}` : ''
    return hops[k]! < 0 ? [] : `${nameOf(world, v)} to ${nameOf(world, hops[k]!)}${before}`
  })
  const news = migration
    ? ` Broker ${world.names[migration.node]} has migrated. ${details(world, migration)}`
    : ''
  return `Next hops towards ${nameOf(world, subscriber)}: ${entries.join(', ') || 'none'}.${news}`
}

/** Tells a migration instead of a routine sentence. A miss, a fault and the user's own actions stay. */
export function withMigration(story: Story, world: Named, next: NextHops): Story {
  const { migration, brokers, subscriber } = next
  const { main, status } = story
  if (!migration || main.missed || !['', 'ready', 'moving'].includes(main.key)) return story
  if (!main.key && !main.about) return story
  const changed = migration.turned.length
  const share = `${count(changed)} of the ${plural(brokers.length, 'broker')}`
  const [broker, goal] = [wordsOf(world, migration.node), wordsOf(world, subscriber)]
  const clause = say`${broker} migrated, and ${share} changed ${changed === 1 ? 'its' : 'their'} next hop towards ${goal}`
  const text = details(world, migration)
  return {
    main: { words: sentence(clause), key: `migration ${migration.t}` },
    status: {
      ...status,
      glyph: 'info',
      lead: '',
      text,
      details: [`${status.lead} ${status.text}`.trim(), ...status.details],
    },
  }
}
