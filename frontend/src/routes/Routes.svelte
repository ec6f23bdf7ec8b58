<!-- Asks the server for a run's routing entries, and describes them for its map, the legend and the story line. -->
<script lang="ts">
  import { untrack } from 'svelte'
  import type { LegendEntry } from '../canvas/glyphs'
  import { wrongOf } from '../canvas/wrong'
  import { run, type Run } from '../run/run.svelte'
  import { shownRoutes, type ShownRoutes } from '../state/shownRoutes.svelte'
  import { routeNews } from '../story/routeNews.svelte'
  import { channelText } from '../story/words'
  import { panes } from '../structure/panes.svelte'
  import { called } from '../util/format'
  import { chosenEntries, chosenHops, isBusy, wantedChannel, wantedSubscriber } from './chosen'
  import { withSubscription } from './entryWords'
  import { shownUnsubscription } from './leases'
  import { hopsText, nameOf, withMigration } from './migrationWords'
  import { signposts, standingTurns } from './signposts'
  import { areAllOld } from './stretches'
  import { subscriptionOnMap } from './subscriptionOnMap'
  import { ENTRY_SYMBOLS, HOP_SYMBOLS } from './symbols'
  import { unsubscriptionOnMap } from './unsubscriptionOnMap'

  /** `shown` stays the same. */
  let { shown }: { shown: Run } = $props()

  const towards = $derived(wantedSubscriber(shown))
  const channel = $derived(wantedChannel(shown))
  let asked: (string | null)[] = [null, null]
  $effect(() => {
    if (towards === asked[0] && channel === asked[1]) return
    asked = [towards, channel]
    untrack(() => shown.want({ towards, entries: channel }))
  })

  $effect(() => () => asked.some(Boolean) && shown.want({ towards: null, entries: null }))

  // The message that turns the hops is control traffic, which the server streams only on request.
  const migration = $derived(shown.protocol?.messages.find((message) => message.migration)?.name)
  $effect(() => {
    if (migration && shown.welcomed)
      untrack(
        () => shown.shownMessages.includes(migration) || shown.show([...shown.shownMessages, migration]),
      )
  })

  const next = $derived(chosenHops(shown))
  const chosen = $derived(chosenEntries(shown))
  /** The story line must not change with every preview. */
  const forStory = $derived(chosenEntries(shown, false))
  const subscription = $derived(chosen?.entries.ring.subscription)
  const leaving = $derived(isBusy() ? null : shownUnsubscription(shown))
  const onMap = $derived.by(() => {
    if (next) return signposts(next)
    return subscription
      ? subscriptionOnMap(subscription)
      : leaving && unsubscriptionOnMap(leaving, shown.topics)
  })
  // The model is not reactive, but the summary follows it.
  const areDiscsOld = $derived(
    !!leaving?.old &&
      !!shown.summary?.wrong &&
      areAllOld(wrongOf(shown.model.state).nodes, shown.routes?.ring?.entries ?? []),
  )
  /** The amber discs get their meaning from an unsubscription only if no other entry is wrong. */
  const discs = $derived.by((): LegendEntry[] => {
    const { old, nodes: [left = -1] = [], channel: topic = '' } = leaving ?? {}
    const name = called(shown.world.names[left] ?? '?') + channelText('for', topic, shown.topics)
    return areDiscsOld && old?.positions.length && !old.other_wrong
      ? [['wrong', `still points at ${name}`]]
      : []
  })

  const legend = $derived.by(() => {
    if (panes.shown === 'overlay') return []
    if (next) return standingTurns(next).length ? Object.values(HOP_SYMBOLS) : [HOP_SYMBOLS.hop]
    return subscription?.announcement?.route.length ? [ENTRY_SYMBOLS.route] : []
  })

  const told: ShownRoutes = {
    get shown() {
      return shown
    },
    get onMap() {
      return onMap
    },
    get legend() {
      return [...discs, ...legend]
    },
    get mapHint() {
      if (next) return `Each signpost is a broker’s next hop towards ${nameOf(shown.world, next.subscriber)}.`
      return subscription?.changed.length ? 'The shaded nodes changed an entry.' : ''
    },
  }

  $effect(() =>
    untrack(() => {
      shownRoutes.all = [...shownRoutes.all, told]
      const retell: typeof routeNews.retell = (story, scene) =>
        next
          ? withMigration(story, shown.world, next)
          : forStory
            ? withSubscription(story, scene, shown.world, forStory.entries)
            : story
      if (shown === run) routeNews.retell = retell
      // During a teardown, state has its earlier value, so two maps that close together would restore each other.
      return () =>
        queueMicrotask(() => {
          shownRoutes.all = shownRoutes.all.filter((one) => one !== told)
          if (routeNews.retell === retell) routeNews.retell = null
        })
    }),
  )
</script>

{#if next}<p class="aloud" data-testid="next-hops">{hopsText(shown.world, next)}</p>{/if}
