<!-- Previews what a publication would do: it draws the route on the pictures, and shows and announces the sentence. -->
<script lang="ts">
  import { untrack } from 'svelte'
  import { session } from '../run/session.svelte'
  import { idsOf } from '../run/subscribers'
  import { receiversOf } from '../share/receivers'
  import { offerCaption } from '../state/captions.svelte'
  import { previewing } from '../state/previewing.svelte'
  import { sketches } from '../state/sketches.svelte'
  import { ask } from './asking.svelte'
  import { drawingOf } from './drawing'
  import { isCharted, watchSubject } from './subject.svelte'
  import { aloud, gistOf, ON_ITS_WAY, textOf } from './words'

  const watched = watchSubject(() => isAwaited)
  const wanted = $derived.by(watched.wanted)
  const asked = ask(() => wanted && { ...wanted, isResting: wanted.source === 'pointer' })
  const { answer, isLate } = $derived(asked)
  const isAwaited: boolean = $derived(wanted !== null && answer === null)
  const source = $derived(wanted?.source)
  /** An open air view keeps the map, so a selected node gets only its sentence. */
  const isDrawn = $derived(
    wanted?.source !== 'selection' || Boolean(wanted.request.fail) || !isCharted(wanted.shown),
  )
  const subject = $derived(JSON.stringify([wanted?.shown.session, wanted?.request]))

  /** A refresh that changes only the times of the hops must not repaint the pictures. */
  const result = $derived(
    answer &&
      JSON.stringify(answer, (field, value) =>
        ['t', 'start', 'end', 'number', 'ref'].includes(field) ? 0 : value,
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
  /** The preview after a fault comes unasked, so it does not replace the marks of a real miss. */
  const missed = $derived.by(() => {
    const latest = source === 'fault' ? wanted?.shown.publications.at(-1) : undefined
    return latest ? idsOf(latest, 'missed') : []
  })
  const missedKey = $derived(JSON.stringify(missed))
  $effect(() => {
    void [result, source, isDrawn, missedKey]
    sketches.preview = untrack(() => {
      const [outcome] = answer?.outcomes ?? []
      if (!wanted || !outcome || !isDrawn) return null
      return drawingOf(wanted.shown, outcome, wanted.request.fail ?? [], source === 'pointer', missed)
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
  const hasKeys = !matchMedia('(hover: none)').matches
  /** Unless the pointer is on the subject, P acts on the selected node, whose card has the buttons. */
  const key = $derived.by(() => {
    if (!wanted || !text?.parts.length || !hasKeys || !session.owner) return null
    if (source !== 'pointer' && wanted.shown.selection) return null
    return 'node' in wanted.hit ? { name: 'P', verb: 'publish' } : { name: 'F', verb: 'cut' }
  })
  $effect(() => {
    previewing.said = said && { ...said, key }
    return () => (previewing.said = null)
  })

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

<p class="aloud" aria-live="polite" data-testid="preview-aloud">{heard}</p>
