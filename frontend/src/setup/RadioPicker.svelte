<!-- What the messages travel through: presets, every setting, and what the protocol should change along with it. -->
<script lang="ts">
  import { api, asProblem } from '../wire/api'
  import { debounce } from '../util/debounce'
  import { plural } from '../util/format'

  import {
    companions,
    edited,
    longestLink,
    powerFor,
    presetOf,
    presetsOf,
    radioLabel,
    radioModels,
    radioOf,
  } from '../run/radios'
  import type { Radio } from '../run/radios'
  import { run } from '../run/run.svelte'
  import { allValid, changed, fieldsWith, valuesOf } from '../wire/schema'
  import type { Variant } from '../wire/schema'

  import type { Problem } from '../wire/messages.gen'
  import ChoiceList from '../ui/ChoiceList.svelte'
  import { ALL_AVAILABLE, unavailable as askUnavailable } from './preflight.svelte'
  import { withCompanions } from '../run/suited'
  import StartRun from './StartRun.svelte'
  import ErrorMessage from '../ui/ErrorMessage.svelte'
  import SchemaForm from '../ui/SchemaForm.svelte'
  import { submit } from '../util/forms'

  const before = radioOf(run.scenario)
  const currentParams = run.scenario?.protocol.params ?? {}
  let models = $state.raw<Variant[]>([])
  let unavailable = $state.raw<Problem | null>(null)
  let kind = $state(before.kind)
  let values = $state.raw<Record<string, unknown>>({})
  /** Parameters that the user does not want changed. */
  let declined = $state<Record<string, boolean>>({})
  /** Settings are shown; at first where no preset says it all. */
  let settings = $state(false)

  /** A preset was chosen and not edited, so its power may be adapted to the network. */
  let fitPower = $state(false)
  let marks = $state.raw(ALL_AVAILABLE)
  void askUnavailable().then((answer) => (marks = answer))

  let startRun = $state.raw<ReturnType<typeof StartRun>>()

  void load()
  async function load(): Promise<void> {
    try {
      models = radioModels(await api.schema('scenario'))
      take(before)
      settings = preset === undefined
    } catch (error) {
      unavailable = asProblem(error)
    }
  }

  const model = (name: string): Variant | undefined => models.find((m) => m.name === name)
  const chosen = $derived(model(kind))
  const presets = $derived(
    presetsOf(models).map((one) => ({ ...one, unavailable: marks.radios[one.radio.kind]?.reason })),
  )
  const fields = $derived(fieldsWith(chosen, values))
  const invalid = $derived(!fields.length || !allValid(fields, values))
  const radio = $derived<Radio>({ kind, ...changed(fields, values) })
  const preset = $derived(presetOf(radio, models))
  const verdict = $derived(startRun?.preflight.verdict)
  /** The radio with the power that the server proposes. */
  const fitted = $derived((verdict?.change['radio'] as Radio | undefined) ?? radio)
  const shownValues = $derived(fitted === radio ? values : { ...values, tx_dbm: fitted['tx_dbm'] })
  const along = $derived(companions(run.protocol, currentParams, model(before.kind), chosen))

  /** What these settings amount to, in the server's words; and why they cannot be. */
  let summary = $state('')
  /** A radio that makes its own links replaces these. With this power it would make about the same. */
  const linksReach = $derived(model(before.kind)?.schema.needs_metres ? 0 : longestLink(run.world))
  let power = $state<number | null>(null)
  $effect(() => {
    const [asked, all] = [fitted, shownValues]
    if (invalid) return
    return debounce(async (signal) => {
      const answer = await api.radioSummary(asked).catch(() => null) // starting a run reports the error
      if (signal.aborted) return
      summary = answer?.summary ?? ''
      power = answer?.range_m && !fitPower ? powerFor(all, answer.range_m, linksReach) : null
    })
  })

  function take({ kind: wanted, ...given }: Radio, isPreset = false): void {
    fitPower = isPreset
    kind = wanted
    values = valuesOf(fieldsWith(model(wanted), given), given)
  }

  const taken = $derived(along.filter(({ param }) => !declined[param.name]))
  const protocol = $derived({
    name: run.scenario?.protocol.name ?? 'psvr',
    params: withCompanions(currentParams, taken),
  })

  function edit(after: Record<string, unknown>): void {
    values = edited(chosen, shownValues, after)
    fitPower = false
  }

  function start(): void {
    if (invalid) return
    const text = taken.length
      ? `${plural(taken.length, 'parameter')} of ${run.protocol?.title ?? ''} changed to suit the radio.`
      : ''
    void startRun?.start({ title: `New run on ${radioLabel(fitted, models)}`, text })
  }

  const shown = (x: unknown): string => (typeof x === 'number' ? x.toLocaleString('en-GB') : String(x))
</script>

{#if unavailable}<ErrorMessage problem={unavailable} />{/if}
{#if models.length}
  <form class="stack" onsubmit={submit(start)}>
    <ChoiceList
      label="Presets"
      choices={presets}
      chosen={preset?.title}
      onchoose={(p) => take(p.radio, true)}
    />
    <details bind:open={settings}>
      <summary>{plural(fields.length, 'setting')}</summary>
      <div class="field">
        <label for="radio-kind">Kind</label>
        <select
          id="radio-kind"
          class="input"
          value={kind}
          onchange={(e) => take({ kind: e.currentTarget.value })}
        >
          {#each models as { name, title } (name)}<option value={name}>{title}</option>{/each}
        </select>
        <span class="help">{chosen?.about}</span>
      </div>
      <SchemaForm {fields} bind:values={() => shownValues, edit} id="radio" />
    </details>
    {#if summary && !verdict?.problem}
      <p class="help">
        {summary}
        {#if power !== null}
          The links of this network are up to {shown(Number(linksReach.toPrecision(2)))} m long.
          <button type="button" class="link" onclick={() => (values = { ...values, tx_dbm: power })}>
            Send with {power} dBm to reach as far
          </button>
        {/if}
      </p>
    {/if}
    {#if along.length && !marks.radios[kind]}
      <fieldset>
        <legend>{run.protocol?.title} is adjusted to this radio</legend>
        <ul class="along">
          {#each along as { param, from, to } (param.name)}
            <li>
              <label>
                <input
                  type="checkbox"
                  checked={!declined[param.name]}
                  onchange={(e) => (declined[param.name] = !e.currentTarget.checked)}
                />
                <span>{param.title}</span>
                <span class="change"><s>{shown(from)}</s> {shown(to)} {param.unit}</span>
              </label>
            </li>
          {/each}
        </ul>
      </fieldset>
    {/if}
    <StartRun
      bind:this={startRun}
      change={invalid ? null : { radio, protocol }}
      chosen="radio"
      {fitPower}
      variant={{ radio, protocol }}
    />
  </form>
{:else if !unavailable}
  <p class="mute">Loading…</p>
{/if}

<style>
  summary {
    cursor: pointer;
    font-weight: 550;
  }
  details[open] > summary {
    margin-bottom: 10px;
  }
  details .field {
    margin-bottom: 12px;
  }
  fieldset {
    border: 0;
    border-top: 1px solid var(--line);
    padding: 10px 0 0;
  }
  legend {
    font-weight: 650;
    padding: 0 8px 0 0;
  }
  .along {
    display: grid;
    grid-template-columns: 1fr 1fr;
    gap: 2px 18px;
  }
  .along label {
    display: flex;
    gap: 7px;
    align-items: center;
    min-height: 24px;
  }
  .change {
    margin-left: auto;
    white-space: nowrap;
  }
  s {
    color: var(--ink-3);
    margin-right: 3px;
  }
  @media (max-width: 640px) {
    .along {
      grid-template-columns: 1fr;
    }
  }
</style>
