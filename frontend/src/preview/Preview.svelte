<!-- Previews what a publication would do: it draws the route on the pictures, and shows and announces the sentence. -->
<script lang="ts">
  import { onDestroy, untrack } from 'svelte'
  import PreviewSentence from '../cards/PreviewSentence.svelte'
  import { receiversOf } from '../share/receivers'
  import { offerCaption } from '../state/captions.svelte'
  import { previewing } from '../state/previewing.svelte'
  import { sketches } from '../state/sketches.svelte'
  import { media } from '../util/media.svelte'
  import { ask } from './asking.svelte'
  import { drawingOf } from './drawing'
  import Label from './Label.svelte'
  import { isCharted, selected, watchSubject } from './subject.svelte'
  import { aloud, gistOf, ON_ITS_WAY, textOf } from './words'

  const watched = watchSubject(() => isAwaited)
  const wanted = $derived.by(watched.wanted)
  const asked = ask(() => wanted && { ...wanted, isResting: wanted.source === 'pointer' })
  const { answer, isLate } = $derived(asked)
  const isAwaited: boolean = $derived(wanted !== null && answer === null)
  const source = $derived(wanted?.source)
  /** After a fault, an open card also shows the sentence about the last publisher. On a phone, a label would hide nodes. */
  const isOnCard = $derived(
    source === 'selection' || (source === 'fault' && (selected() !== null || media.phone || media.flat)),
  )
  /** An open air view keeps the map, so a selected node gets only its sentence. */
  const isDrawn = $derived(
    wanted?.source !== 'selection' || Boolean(wanted.request.fail) || !isCharted(wanted.shown),
  )
  const subject = $derived(JSON.stringify([wanted?.shown.session, wanted?.request]))

  /** A refresh that changes only the times of the hops must not repaint the pictures or move the label. */
  const result = $derived(
    answer &&
      JSON.stringify(answer, (key, value) =>
        ['t', 'start', 'end', 'number', 'ref'].includes(key) ? 0 : value,
      ),
  )
  const text = $derived.by(() => {
    void [result, source]
    return untrack(() => {
      // Nobody has asked for the preview after a fault, so its absence needs no explanation.
      if (!wanted || !answer || (answer.none && (source === 'fault' || answer.none.reason === 'question')))
        return null
      const { shown, request } = wanted
      return textOf(answer, request.fail ?? [], (id) => shown.name(id))
    })
  })
  const said = $derived(text ?? (isLate && source !== 'fault' ? ON_ITS_WAY : null))

  $effect(() => {
    const outcome = answer?.outcomes[0]
    if (outcome) untrack(() => wanted && watched.promise(wanted, outcome))
  })
  $effect(() => {
    void [result, source, isDrawn]
    sketches.preview = untrack(() => {
      const [outcome] = answer?.outcomes ?? []
      if (!wanted || !outcome || !isDrawn) return null
      return drawingOf(wanted.shown, outcome, wanted.request.fail ?? [], source === 'pointer')
    })
    return () => (sketches.preview = null)
  })
  $effect(() => {
    void subject
    previewing.pointed = source === 'pointer' ? untrack(() => wanted) : null
    previewing.isLive = source === 'fault'
    return () => {
      previewing.pointed = null
      previewing.isLive = false
    }
  })
  $effect(() => {
    // An open card keeps its sentence, and so its size, while the pointer previews something else.
    if (source !== 'pointer') previewing.onCard = isOnCard ? (said ?? (answer ? null : 'awaited')) : null
  })

  onDestroy(() => (previewing.onCard = null))

  offerCaption('preview', () => {
    const outcome = answer?.outcomes[0]
    if (!text || !outcome) return null
    return { title: aloud({ ...text, note: '' }), text: text.note, receivers: receiversOf(outcome) }
  })

  /** A screen reader hears a sentence only if the subject or the gist has changed. */
  let heard = $state('')
  let heardAbout = ''
  $effect(() => {
    const about = said ? subject + gistOf(said, source === 'fault') : ''
    if (about !== heardAbout) heard = said ? aloud(said) : ''
    heardAbout = about
  })
</script>

{#if text && isOnCard && !selected()}
  <div class="said" data-testid="preview" {@attach (said) => document.querySelector('.cards')?.prepend(said)}>
    <PreviewSentence {text} brief />
  </div>
{:else if wanted && said && !isOnCard}
  {#key subject}<Label
      text={said}
      shown={wanted.shown}
      hit={wanted.hit}
      follows={source === 'pointer'}
    />{/key}
{/if}
<p class="aloud" aria-live="polite" data-testid="preview-aloud">{heard}</p>

<style>
  /* Without a card, the sentence stands in the row of the cards, and replaces the hint there. */
  .said {
    flex: 1;
    padding: 0 12px 6px;
    font-size: 12px;
    text-align: center;
    pointer-events: none;
  }
  :global(.cards.reserved) > .said {
    position: absolute;
    inset: auto 0 0;
    z-index: 5;
    background: color-mix(in srgb, var(--paper) 90%, transparent);
  }
  :global(.cards > .said ~ .idle > p) {
    visibility: hidden;
  }
</style>
