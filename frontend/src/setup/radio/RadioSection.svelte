<!-- Lets the user choose the radio: the automatic radio or a preset, and all its settings. -->
<script lang="ts">
  import { longestLink, powerFor, presetOf, presetsOf } from '../../run/radios'
  import { radioFacts, radioOf, sleeps, type Radio } from '../../run/scenario'
  import { run } from '../../run/run.svelte'
  import SchemaForm from '../../ui/SchemaForm.svelte'
  import { debounce } from '../../util/debounce'
  import { plural } from '../../util/format'
  import { groupsOf, sortBy } from '../../util/lists'
  import { quantityText } from '../../util/units'
  import { api } from '../../wire/api'
  import type { SchemaField } from '../../wire/schema'
  import type { Draft } from '../draft.svelte'
  import type { Group } from '../entry'
  import Fold from '../Fold.svelte'
  import { marksOf } from '../marks.svelte'
  import Section from '../Section.svelte'
  import type { Starter } from '../starter.svelte'
  import HeightField from './HeightField.svelte'
  import { nearestPreset } from './nearestPreset'

  let { draft, starter }: { draft: Draft; starter: Starter } = $props()
  const { radio } = $derived(draft)
  const { models } = $derived(draft.offers)
  const marks = marksOf(() => draft, 'radio')

  /** The owner of a mesh looks for these settings, so the form begins with them. */
  const FIRST = /^(preset|measured_)/

  /** These settings decide how long a sleeping radio lasts, so they stand outside the fold. */
  const MAIN_ASLEEP = ['wake_interval_s', 'battery_mah']
  const isAsleep = $derived(sleeps(radio.radio))
  const main = $derived(
    isAsleep ? MAIN_ASLEEP.flatMap((name) => radio.fields.filter((field) => field.name === name)) : [],
  )
  const folded = $derived(
    sortBy(
      radio.fields.filter((field) => !main.includes(field)),
      ({ name }) => (FIRST.test(name) ? 0 : 1),
    ),
  )

  /** Choosing a preset folds the settings, which brings the server's remarks into view. */
  let showsSettings = $state(true)

  const present = $derived(radio.before?.['kind'] ? nearestPreset(radio.before as Radio, models) : undefined)
  /** The offered presets, and the present and the chosen preset if only the settings have them. */
  const presets = $derived(
    [...presetsOf(models), present, radio.preset]
      .filter((preset) => preset !== undefined)
      .filter(({ title }, k, all) => all.findIndex((other) => other.title === title) === k),
  )
  const entries = $derived(
    presets.map((preset) => {
      const isChosen = !radio.isAutomatic && preset.title === radio.preset?.title
      const isPresent = preset.title === present?.title
      const compares = starter.canCompare && (!isChosen || radio.isChanged)
      return {
        title: preset.title,
        family: radioFacts(preset.radio).family,
        isUnavailable: preset.radio.kind in marks.current.radios && !isPresent,
        isChosen,
        choose: () => {
          if (isPresent) radio.reset()
          else radio.take(preset.radio, true)
          showsSettings = !radio.isChanged
        },
        compare: compares ? () => void starter.compareRadio(preset) : undefined,
      }
    }),
  )
  const automatic = $derived({
    title: 'Automatic',
    isChosen: radio.isAutomatic,
    choose: () => radio.take(null, true),
  })
  const groups = $derived<Group[]>([
    ['', [automatic]],
    ...groupsOf(entries, ({ family }) => family).map((members): Group => [members[0].family, members]),
  ])

  const verdict = $derived(starter.preflight.verdict)
  /** The radio with the power that the server proposes. */
  const fitted = $derived((verdict?.change['radio'] as Radio | undefined) ?? radio.written)
  const shown = $derived({ ...radio.radio, ...fitted })
  const isPreset = $derived(presetOf(radio.radio, models) !== undefined)
  const needs = $derived(
    radio.model?.schema.needs_metres && !radio.usesSignals ? ' Needs positions in metres.' : '',
  )
  const about = $derived(
    isPreset || isAsleep
      ? (radio.preset?.summary ?? '') + needs
      : radio.usesSignals
        ? ''
        : radio.model?.about,
  )

  /** A radio that makes its own links replaces those of the network, which are up to so many metres long. */
  const reach = $derived(
    draft.fresh || radio.modelOf(radioOf(run.effective).kind)?.schema.needs_metres
      ? 0
      : longestLink(run.world),
  )
  /** What the settings amount to, in the server's words. */
  let summary = $state('')
  /** With this power, the radio would make about the same links. */
  let power = $state<number | null>(null)
  $effect(() => {
    const [asked, all] = [shown, { ...radio.values, ...shown }]
    if (radio.lack) return
    return debounce(async (signal) => {
      const answer = await api.radioSummary(asked).catch(() => null) // starting a run reports the error
      if (signal.aborted) return
      summary = answer?.summary ?? ''
      // A radio with a long range keeps its realistic power; the server raises it for a generated network.
      const adapts = !draft.fitsPower && !radio.hasOwnRange
      power = answer?.range_m && adapts ? powerFor(all, answer.range_m, reach) : null
    })
  })
</script>

{#snippet form(fields: readonly SchemaField[])}
  <SchemaForm
    {fields}
    bind:values={() => fitted ?? {}, (after) => radio.edit(after)}
    automatic={radio.automatic()}
    id="radio"
  />
{/snippet}

<Section label="Radios" {groups} isIncomplete={!draft.choice}>
  <div>
    <h2 class="heading">{radio.isAutomatic ? 'Automatic: ' : ''}{radio.preset?.title}</h2>
    <p class="about">
      {!radio.isAutomatic
        ? about
        : 'The radio follows the network: measured losses apply, a mesh gets LoRa, and other networks get the ideal radio.'}
    </p>
  </div>
  {#if main.length}{@render form(main)}{/if}
  <HeightField {draft} preflight={starter.preflight} />
  {#if radio.usesOwnPowers}
    <p class="help">
      {radio.usesSignals
        ? 'The signals in the file decide the links, whatever the distances are.'
        : radio.asksHeight
          ? 'The range of a node depends on its power and antenna.'
          : 'Nodes have their own power or antenna, so their ranges differ.'}
      {#if radio.before?.['nodes']}The scenario’s <span class="mono">radio.nodes</span> still applies.{/if}
    </p>
  {:else if summary && (!verdict?.problem || radio.hasOwnRange)}
    <p class="help">
      {summary}
      {#if power !== null}
        The links of this network are up to {quantityText(Number(reach.toPrecision(2)), 'm')} long.
        <button type="button" class="link" onclick={() => radio.edit({ ...fitted, tx_dbm: power })}>
          Send with {power} dBm to reach as far
        </button>
      {/if}
    </p>
  {/if}
  <div>
    <Fold title="Settings" note={plural(folded.length, 'value')} bind:open={showsSettings}>
      <div class="field">
        <label for="radio-kind">Kind</label>
        <select
          id="radio-kind"
          class="input"
          value={radio.kind}
          onchange={(e) => radio.take({ kind: e.currentTarget.value }, false)}
        >
          {#each models as { name, title } (name)}<option value={name}>{title}</option>{/each}
        </select>
      </div>
      {@render form(folded)}
    </Fold>
  </div>
</Section>
