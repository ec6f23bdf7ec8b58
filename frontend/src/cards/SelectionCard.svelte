<!-- Shows the card of the selected node or link. -->
<script lang="ts">
  import type { Hit } from '../canvas/types'
  import type { MenuItem } from '../commands/ActionMenu.svelte'
  import { actionsOn, alive } from '../commands/actions'
  import LossField from '../commands/LossField.svelte'
  import OwnFacts from '../radioUse/OwnFacts.svelte'
  import { nodesAt } from '../run/model'
  import type { Run } from '../run/run.svelte'
  import { radioOf, sleeps } from '../run/scenario'
  import { titleOf } from '../state/node'
  import { ui } from '../state/openPanels.svelte'
  import { previewing } from '../state/previewing.svelte'
  import { media } from '../util/media.svelte'
  import { called } from '../util/format'
  import Card from './Card.svelte'
  import { pausedPreview } from './pausedPreview.svelte'
  import PreviewSentence from './PreviewSentence.svelte'
  import { linkWords, nodeWords } from './words'

  let { target, shown }: { target: Hit; shown: Run } = $props()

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

  const ENDED = { parts: [], note: 'The preview has ended. The pictures show the real run.' }
  const PAUSED = { parts: [], note: 'The preview returns after the real publication.' }
  /** The room of a preview that has ended stays until the pointer has left, so that the card keeps its size. */
  let hasRoom = false
  function sentenceOf(isHeld: boolean): typeof previewing.onCard {
    const said = previewing.onCard ?? (isHeld && hasRoom ? (pausedPreview.returns ? PAUSED : ENDED) : null)
    hasRoom = said !== null
    return said
  }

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

{#snippet own()}
  {#if shown.world.own || sleeps(radioOf(shown.effective))}
    <OwnFacts {target} {shown} brief={media.phone} showsSleep={!media.phone} />
  {/if}
{/snippet}

<Card pointed={target} {shown} {subject} title={titleOf(target, shown)} {note} {first} {second}>
  {#snippet text()}{sentence}{/snippet}
  {#snippet preview(isHeld)}
    {#if !media.phone && !media.flat}{@render own()}{/if}
    {const said = $derived(sentenceOf(isHeld))}
    {#if media.phone ? shown.world.own || (said && said !== 'awaited') : said}
      <div class={['preview', media.phone && 'above']} data-testid="card-preview">
        {#if said && said !== 'awaited'}<PreviewSentence text={said} brief />{/if}
        {#if media.phone}{@render own()}{/if}
      </div>
    {/if}
  {/snippet}
  {#if loses && 'link' in target}
    <div {@attach (form) => form.querySelector('input')?.select()}>
      <LossField {shown} link={target.link} ondone={() => (loses = false)} />
    </div>
  {/if}
</Card>

<style>
  /* The room is kept free before the answer arrives, so that the buttons stay where they are. */
  .preview {
    min-height: 3.6em;
    padding-top: 9px;
    border-top: 1px solid var(--line);
  }
  /* A phone's card has a fixed height, so the sentence lies above it. */
  .above {
    position: absolute;
    inset: auto 0 calc(100% + 1px);
    z-index: 5;
    min-height: 0;
    padding: 0 6px;
    border: 0;
    background: color-mix(in srgb, var(--paper) 90%, transparent);
    font-size: 12px;
    pointer-events: none;
  }
</style>
