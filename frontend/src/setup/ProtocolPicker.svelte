<!-- The protocols by family, what the chosen one is, and the form for its parameters. All from their declarations. -->
<script lang="ts">
  import { api, asProblem } from '../wire/api'
  import { debounce } from '../util/debounce'
  import { plural, capitalise, warningText } from '../util/format'
  import { SEED, checkNumber } from '../util/numberRange'

  import { media } from '../util/media.svelte'
  import { run } from '../run/run.svelte'

  import type { Caution, Param, Problem, Protocol } from '../wire/messages.gen'
  import type { Variant } from '../wire/schema'
  import Warning from '../ui/Warning.svelte'
  import ProtocolProfile from './ProtocolProfile.svelte'
  import { byFamily } from './families'
  import { ALL_AVAILABLE, catalogue, unavailable } from './preflight.svelte'
  import { startingParams } from '../run/suited'
  import StartRun from './StartRun.svelte'
  import NumberField from '../ui/NumberField.svelte'
  import ErrorMessage from '../ui/ErrorMessage.svelte'
  import { submit } from '../util/forms'

  let chosen = $state.raw<Protocol | null>(run.protocol)
  /** Parameters changed in this form. */
  let draft = $state<Record<string, unknown>>({})

  let seed = $state<number | null>(run.scenario?.seed ?? 1)
  let startRun = $state.raw<ReturnType<typeof StartRun>>()

  let marks = $state.raw(ALL_AVAILABLE)
  void unavailable().then((answer) => (marks = answer))
  let models = $state.raw<readonly Variant[]>([])
  const listed = catalogue().then((all) => {
    models = all.models
    return all.protocols
  })

  const same = $derived(chosen?.name === run.protocol?.name)
  const ownParams = $derived(run.scenario?.protocol.params ?? {})
  const adjusted = $derived(same ? {} : startingParams(chosen, run.scenario, models))
  /** Another root would give another tree and ring, although the network stays the same. */
  const currentParams = $derived<Record<string, unknown>>(
    same ? ownParams : { root: ownParams['root'], ...adjusted },
  )
  const value = (p: Param): unknown => draft[p.name] ?? currentParams[p.name] ?? p.default
  const integer = (p: Param): boolean => p.kind === 'int'
  const bounds = (p: Param): { lo: number; hi: number } => ({ lo: p.lo, hi: p.hi })
  const numeric = (p: Param): boolean => p.kind === 'int' || p.kind === 'float'

  const invalid = $derived(
    checkNumber(SEED, seed) !== null ||
      (chosen?.params ?? []).some(
        (p) => numeric(p) && checkNumber({ ...bounds(p), integer: integer(p) }, value(p) as number) !== null,
      ),
  )
  const layers = $derived(
    new Map<string, string>([
      ['', ''],
      ...(chosen?.layers ?? []).map((l): [string, string] => [l.name, l.title]),
    ]),
  )
  const groups = $derived(
    [...layers].map(([layer, title]) => ({
      title,
      params: (chosen?.params ?? []).filter((p) => p.layer === layer),
    })),
  )

  /** Parameters that differ from their defaults. */
  const params = $derived(
    Object.fromEntries(
      (chosen?.params ?? [])
        .map((p) => [p.name, value(p), p.default] as const)
        .filter(([, v, initial]) => v !== initial && v !== null && v !== '')
        .map(([name, v]) => [name, v]),
    ),
  )

  const changed = $derived(Object.keys(params).length)

  /** What the server says about these parameters: warnings, or an error. */
  let cautions = $state.raw<Caution[]>([])
  let clash = $state.raw<Problem | null>(null)
  $effect(() => {
    const [name, asked] = [chosen?.name, params]
    if (!name || invalid) return
    return debounce(async (signal) => {
      try {
        const answer = await api.cautions(name, asked)
        if (!signal.aborted) [cautions, clash] = [answer, null]
      } catch (error) {
        if (!signal.aborted) [cautions, clash] = [[], asProblem(error)]
      }
    })
  })
  const about = (p: Param): Caution[] => cautions.filter((caution) => caution.params[0] === p.name)
  const clashes = (p: Param): boolean => clash?.path === `protocol.params.${p.name}`
  const general = $derived(cautions.filter(({ params: [first] }) => first === undefined))

  function set(p: Param, v: unknown): void {
    draft[p.name] = v
  }

  function start(): void {
    if (!chosen || invalid) return
    void startRun?.start({ title: `New run with ${chosen.title}`, text: '' })
  }
</script>

<div class={['picker', !media.compact && !media.flat && 'columns']}>
  {#await listed then protocols}
    {const families = $derived(byFamily(protocols))}
    <div class="field which">
      <label for="protocol">Protocol</label>
      <select
        id="protocol"
        class="input"
        size={media.compact || media.flat ? 1 : protocols.length + families.length + 1}
        value={chosen?.name}
        onchange={(e) => {
          chosen = protocols.find((p) => p.name === e.currentTarget.value) ?? chosen
          draft = {}
        }}
      >
        {#each families as [family, members] (family)}
          <optgroup label={family}>
            {#each members as p (p.name)}<option value={p.name} class={{ mute: marks.protocols[p.name] }}>
                {p.full_name}{marks.protocols[p.name] ? ' (unavailable)' : ''}
              </option>{/each}
          </optgroup>
        {/each}
      </select>
    </div>
  {:catch error}
    <ErrorMessage problem={asProblem(error)} />
  {/await}

  {#if chosen}
    <form onsubmit={submit(start)}>
      {#key chosen.name}<ProtocolProfile protocol={chosen} />{/key}
      <details>
        <summary>
          Parameters{#if changed}<span class="mute">, {changed} changed</span>{/if}
        </summary>
        {#each groups as group (group.title)}
          {#if group.params.length}
            <fieldset>
              {#if group.title}<legend>{group.title}</legend>{/if}
              {#each group.params as p (p.name)}
                {#if numeric(p)}
                  <NumberField
                    id="param-{p.name}"
                    label={p.title}
                    unit={[p.unit, p.symbol].filter(Boolean).join(', ')}
                    {...bounds(p)}
                    integer={integer(p)}
                    help="{p.help} {p.lo} to {p.hi}."
                    bind:value={() => value(p) as number, (v) => set(p, v)}
                  />
                {:else}
                  <div class="field">
                    <label for="param-{p.name}">{p.title}</label>
                    {#if p.kind === 'choice'}
                      <select
                        id="param-{p.name}"
                        class="input"
                        value={String(value(p))}
                        onchange={(e) => set(p, e.currentTarget.value)}
                      >
                        {#each p.choices as choice (choice.value)}<option value={choice.value}>
                            {choice.value.replaceAll('-', ' ')}
                          </option>{/each}
                      </select>
                      <span class="help">
                        {capitalise(p.choices.find((c) => c.value === value(p))?.title ?? '')}. {p.help}
                      </span>
                    {:else}
                      <input
                        id="param-{p.name}"
                        class="input"
                        list="nodes-for-{p.name}"
                        value={String(value(p) ?? '')}
                        placeholder="chosen automatically"
                        autocomplete="off"
                        onchange={(e) => set(p, e.currentTarget.value.trim())}
                      />
                      <datalist id="nodes-for-{p.name}">
                        {#each run.world.ids.slice(0, 500) as id (id)}<option value={id}>
                            {run.name(id)}
                          </option>{/each}
                      </datalist>
                      <span class="help">{p.help}</span>
                    {/if}
                  </div>
                {/if}
                {#if clash && clashes(p)}<ErrorMessage problem={clash} />{/if}
                {#each about(p) as caution (caution.text)}<Warning
                    text={warningText(caution.text, chosen.params)}
                  />{/each}
              {/each}
            </fieldset>
          {/if}
        {/each}
        <fieldset>
          <NumberField
            id="protocol-seed"
            label="Seed"
            {...SEED}
            help="Same seed, same run."
            bind:value={seed}
          />
        </fieldset>
      </details>
      <StartRun
        bind:this={startRun}
        protocol={chosen}
        change={invalid || clash ? null : { protocol: { name: chosen.name, params }, seed: seed ?? 1 }}
        chosen="protocol"
        variant={{ protocol: { name: chosen.name, params } }}
      >
        {#each general as caution (caution.text)}<Warning
            text={warningText(caution.text, chosen.params)}
          />{/each}
        <span class="help">
          The network stays the same: {plural(run.world.n, 'node')}.{#if Object.keys(adjusted).length}{' '}The
            parameters are adjusted to the radio.{/if}
        </span>
      </StartRun>
    </form>
  {/if}
</div>

<style>
  .which {
    margin-bottom: 12px;
  }
  .columns {
    display: grid;
    grid-template-columns: 310px minmax(0, 1fr);
    gap: 16px;
  }
  .columns .which {
    position: sticky;
    top: 0;
    align-self: start;
    margin: 0;
  }
  .columns .which select {
    height: auto;
    max-height: calc(100dvh - 136px);
    padding: 0;
    border: 0;
    background: none;
    overflow: auto;
  }
  .columns optgroup {
    padding-top: 6px;
    font-weight: 650;
  }
  .columns option {
    padding: 3px 8px;
    border-radius: var(--r1);
    font-weight: 400;
    cursor: pointer;
  }
  .columns form {
    grid-column: 2;
    display: flex;
    flex-direction: column;
  }
  details {
    flex: 1;
    padding: 12px 0;
  }
  summary {
    font-weight: 650;
    cursor: pointer;
  }
  fieldset {
    border: 0;
    border-top: 1px solid var(--line);
    padding: 12px 0 4px;
    margin-top: 10px;
    display: grid;
    gap: 12px;
  }
  legend {
    font-weight: 650;
    padding: 0 8px 0 0;
  }
</style>
