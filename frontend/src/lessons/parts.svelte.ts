/** Reduces the screen to the parts that a lesson's step needs. */
import { untrack } from 'svelte'
import { MediaQuery } from 'svelte/reactivity'
import { faultTimeOf, hasRepair } from '../repair/hasRepair'
import { run } from '../run/run.svelte'
import { ui, type ScreenPart } from '../state/openPanels.svelte'
import { media } from '../util/media.svelte'
import type { LessonStep } from '../wire/messages.gen'
import { onPhone, type PhoneLayout } from './phoneLayout'

type Needs = Pick<LessonStep, 'show' | 'labels' | 'point' | 'start'>

/** What is shown until the lesson has arrived. */
export const LOADING: Needs = { show: ['map'], labels: [], point: [], start: 0 }

/** How a phone shows the step's pictures; null on other screens and in other steps. */
export const phone = $state<{ layout: PhoneLayout | null }>({ layout: null })

/**
 * Shows only the screen parts that `step` needs, while the calling component lives. While `explores` is true, the whole
 * screen is shown. A challenge omits the story while it is about a fault of an earlier step, whose misses would look like
 * the student's.
 */
export function showOnly(
  step: () => Needs | undefined,
  isChallenge: () => boolean,
  explores: () => boolean = () => false,
): void {
  const needs = $derived(explores() ? undefined : step())
  const tall = new MediaQuery('min-height: 820px')
  const omitsStory = $derived(
    isChallenge() &&
      hasRepair(run) &&
      !run.looksBack &&
      faultTimeOf(run.state?.recovery) < (needs?.start ?? 0),
  )
  $effect(() => {
    if (!needs) return
    const show = needs.show.filter((part) => part !== 'story' || !omitsStory)
    const fitted = media.phone ? onPhone(show, tall.current) : null
    phone.layout = fitted?.layout ?? null
    ui.parts = fitted?.parts ?? show
    ui.stepStart = needs.start
    ui.labels = needs.labels
    ui.pointed = needs.point
    return () => {
      ui.parts = phone.layout = null
      ui.labels = ui.pointed = []
    }
  })

  $effect(() => {
    if (!step()?.show.includes('battery')) return
    ui.tint = 'energy_j' // on sleeping radios, this shows the time with the radio on
    return () => (ui.tint = null)
  })

  /**
   * Opens a panel while the step needs `part`, and closes it afterwards. On a small screen the panel would cover the
   * pictures, so the student opens it.
   */
  function openFor(part: ScreenPart, open: () => unknown, close: () => unknown): void {
    const isNeeded = $derived(step()?.show.includes(part))
    $effect(() => {
      if (!isNeeded) return
      untrack(() => media.compact || open())
      return close
    })
  }
  openFor(
    'messages',
    () => (ui.drawer = 'flight'),
    () => ui.closeDrawer('flight'),
  )
  openFor(
    'layers',
    () => (ui.timelineOpen = true),
    () => (ui.timelineOpen = false),
  )
}
