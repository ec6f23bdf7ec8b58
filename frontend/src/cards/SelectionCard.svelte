<!-- Shows the card of the selected node or link. -->
<script lang="ts">
  import type { Hit } from '../canvas/types'
  import type { MenuItem } from '../commands/ActionMenu.svelte'
  import { actionsOn, alive } from '../commands/actions'
  import LossField from '../commands/LossField.svelte'
  import { meshLine, sleepFacts } from '../radioUse/meshFacts'
  import { nodesAt } from '../run/model'
  import type { Run } from '../run/run.svelte'
  import { radioOf } from '../run/scenario'
  import { titleOf } from '../state/node'
  import { ui } from '../state/openPanels.svelte'
  import { previewing } from '../state/previewing.svelte'
  import { called } from '../util/format'
  import Card, { type CardLayout } from './Card.svelte'
  import { linkWords, nodeWords } from './words'

  let { target, shown, layout }: { target: Hit; shown: Run; layout: CardLayout } = $props()

  const subject = $derived(JSON.stringify(target))
  // The model, which says whether a node works or subscribes, is not reactive. The summary follows it.
  const { note, sentence } = $derived(
    (void shown.summary, 'node' in target ? nodeWords(target.node, shown) : linkWords(target.link, shown)),
  )
  const { failure, uses } = $derived((void shown.summary, actionsOn(target, shown)))
  /** The form for a loss is open. Another subject closes it. */
  let loses = $derived.by((): boolean => {
    void subject
    return false
  })

  const aimAtSwitch = (isAimed: boolean): void => void (previewing.atSwitch = isAimed)
  $effect(() => {
    void subject
    return () => aimAtSwitch(false)
  })

  /** The values of the subject's own radio. */
  const radio = $derived.by(() => {
    const { world, inspect } = shown
    const budget = 'node' in target && inspect?.node === world.ids[target.node] ? inspect?.budget : null
    const sleep = 'node' in target && !layout.isBar ? sleepFacts(radioOf(shown.effective), budget) : []
    return [meshLine(target, world), ...sleep.map((fact) => fact.join(' '))].filter(Boolean).join(' · ')
  })

  const details: MenuItem = { label: 'Details', key: 'i', run: () => ui.openDrawer('selection') }
  /** A switched-off end of the selected link. Restoring the link would not help while that node is off. */
  const downEnd = $derived.by(() => {
    void shown.summary
    const ends = 'link' in target ? nodesAt(shown.world, target) : []
    return ends.find((v) => !alive(v))
  })
  const main = $derived.by((): MenuItem[] => {
    if (downEnd === undefined)
      return failure.slice(0, 1).map(({ label, key, run, command }) => ({
        label,
        key,
        run,
        main: true,
        aim: command === 'fail-node' ? aimAtSwitch : undefined,
      }))
    const name = called(shown.world.names[downEnd] ?? '')
    const label = name.length > 7 ? 'Switch it on' : `Switch ${name} on`
    return actionsOn({ node: downEnd }, shown).failure.map(({ run }) => ({ label, run, main: true }))
  })
  const first = $derived([...main, details])
  const second = $derived.by((): MenuItem[] => {
    if ('node' in target) return uses
    // A link that works in one direction can be cut and restored.
    if (failure.length > 1) return failure.slice(1).map(({ label, run }) => ({ label, run }))
    const works = failure[0]?.command === 'fail-link'
    return works ? [{ label: 'Lose some messages…', run: () => (loses = !loses) }] : []
  })
</script>

<Card {...layout} title={titleOf(target, shown)} {note} {first} {second}>
  {#snippet text()}{sentence}{/snippet}
  {#if radio}<span class="mute">{radio}</span>{/if}
  {#if loses && 'link' in target}
    <div {@attach (form) => form.querySelector('input')?.select()}>
      <LossField {shown} link={target.link} ondone={() => (loses = false)} />
    </div>
  {/if}
</Card>
