<!-- Shows a file's first lines, and lets the user choose its format and the role of each table column. -->
<script lang="ts">
  import { capitalise } from '../../util/format'
  import FileCandidates from './FileCandidates.svelte'
  import type { FileReading } from '../../state/fileReading.svelte'
  import type { NetworkFormat } from '../../wire/messages.gen'

  interface Props {
    reading: FileReading
    /** Those to choose from. */
    formats: NetworkFormat[]
  }
  let { reading, formats }: Props = $props()
  const id = $props.id()

  const ROLES = {
    '-': 'leave out',
    id: 'id',
    name: 'name',
    source: 'link from',
    target: 'link to',
    time: 'time',
    start: 'contact from',
    end: 'contact until',
    duration: 'duration',
    state: 'link state',
    loss: 'link loss',
    pdr: 'delivery ratio',
    back: 'reverse delivery ratio',
    sent: 'frames sent',
    received: 'frames received',
    lost: 'frames lost',
    snr: 'SNR (dB)',
    rssi: 'RSSI (dBm)',
    x: 'x',
    y: 'y',
    z: 'z',
    latitude: 'latitude',
    longitude: 'longitude',
    tx_dbm: 'transmit power (dBm)',
    gain_dbi: 'antenna gain (dBi)',
    antenna_height_m: 'antenna height (m)',
    role: 'role',
  }

  const lines = $derived(reading.preview?.first_lines ?? [])
  const rows = $derived(reading.preview?.first_rows ?? [])
  const channels = $derived(reading.preview?.channels ?? [])
  const hasInactiveNodes = $derived(reading.network?.file_notes.some(({ kind }) => kind === 'inactive-nodes'))
  const candidates = $derived(formats.filter(({ name }) => reading.preview?.candidates.includes(name)))
  const recognised = $derived(reading.network && !reading.choice.format ? candidates[0] : undefined)
  const format = $derived(formats.find(({ name }) => name === reading.choice.format) ?? recognised)
  const groups = $derived([
    { label: 'Networks', members: formats.filter(({ moves }) => !moves) },
    { label: 'Movements', members: formats.filter(({ moves }) => moves) },
  ])
  /** A refused file may be a table whose column names are unknown. */
  const isTable = $derived(rows.length > 0 && (format ? format.has_columns : !reading.network))
  let columns = $derived(reading.preview?.columns ?? [])

  let header = $derived(reading.choice.header ?? null)
  /** One of the candidates was chosen. It says how the file was read, and its network needs the room. */
  const isAnswered = $derived(reading.network !== null && reading.candidates.some((c) => reading.isChosen(c)))
  const sheets = $derived(reading.preview?.sheets ?? [])

  const choose = (name: string): void => void reading.read({ ...reading.choice, format: name, columns: [] })

  /** Gives column k this role, and takes the role away from any other column. */
  function assign(k: number, role: string): void {
    columns = columns.map((before, i) => (i === k ? role : before === role ? '-' : before))
  }

  /** Reads the file again with the chosen header line and column roles. */
  function useColumns(): void {
    const named = columns.some((role) => role !== '-')
    void reading.read({
      ...reading.choice,
      format: named ? '' : reading.choice.format,
      columns: named ? columns : [],
      header,
    })
  }
</script>

{#if lines.length || rows.length}
  <div class="format">
    {#if reading.candidates.length}
      <FileCandidates {reading} {formats} />
    {:else if !reading.network && !reading.choice.format && candidates.length}
      <div class="candidates" role="group" aria-label="Formats that fit">
        <span>Read it as</span>
        {#each candidates as { name, title } (name)}
          <button type="button" class="outline" onclick={() => choose(name)}>{capitalise(title)}</button>
        {/each}
      </div>
    {/if}
    <div class="field">
      <label for="{id}-format">Format</label>
      <select
        id="{id}-format"
        class="input"
        value={reading.choice.format}
        onchange={(e) => choose(e.currentTarget.value)}
      >
        <option value="">{recognised ? `Detected: ${recognised.title}` : 'Detect the format'}</option>
        {#each groups.filter(({ members }) => members.length) as { label, members } (label)}
          <optgroup {label}>
            {#each members as { name, title } (name)}<option value={name}>{title}</option>{/each}
          </optgroup>
        {/each}
      </select>
    </div>
    {#if channels.length > 1}
      <div class="field">
        <label for="{id}-channel">Radio channel</label>
        <select
          id="{id}-channel"
          class="input"
          value={reading.choice.channel ?? channels.at(-1)}
          onchange={(e) => void reading.read({ ...reading.choice, channel: Number(e.currentTarget.value) })}
        >
          {#each channels as channel (channel)}<option value={channel}>{channel}</option>{/each}
        </select>
      </div>
    {/if}
    {#if hasInactiveNodes || reading.choice.activeOnly}
      <label class="check">
        <input
          type="checkbox"
          checked={reading.choice.activeOnly}
          onchange={(e) => void reading.read({ ...reading.choice, activeOnly: e.currentTarget.checked })}
        />
        <span>
          Only active nodes
          <span class="help">Leaves out nodes that were heard through MQTT, or not for over a week.</span>
        </span>
      </label>
    {/if}
    {#if sheets.length > 1}
      <div class="field">
        <label for="{id}-sheet">Sheet</label>
        <select
          id="{id}-sheet"
          class="input"
          value={reading.choice.sheet ?? ''}
          onchange={(e) => void reading.read({ format: '', columns: [], sheet: e.currentTarget.value })}
        >
          <option value="">Detect the sheet</option>
          {#each sheets as title (title)}<option value={title}>{title}</option>{/each}
        </select>
      </div>
    {/if}
    {#if lines.length && !isAnswered}
      <!-- svelte-ignore a11y_no_noninteractive_tabindex (it scrolls) -->
      <pre role="region" aria-label="First lines of the file" tabindex="0">{lines.join('\n')}</pre>
    {/if}
    {#if isTable}
      <details>
        <summary>Say which column is which</summary>
        <div class="columns">
          <label for="{id}-header">
            Line of the header<span class="cells ellipsis">0 if there is none</span>
          </label>
          <input
            id="{id}-header"
            class="input"
            type="number"
            min="0"
            placeholder="detect"
            bind:value={header}
          />
          {#each columns as role, k (k)}
            <label for="{id}-{k}">
              Column {k + 1}
              <span class="cells ellipsis">{rows.map((row) => row[k] ?? '').join(' · ')}</span>
            </label>
            <select
              id="{id}-{k}"
              class="input"
              value={role}
              onchange={(e) => assign(k, e.currentTarget.value)}
            >
              {#each Object.entries(ROLES) as [value, title] (value)}<option {value}>{title}</option>{/each}
            </select>
          {/each}
          <button type="button" class="outline" onclick={useColumns}>Read with these columns</button>
        </div>
      </details>
    {/if}
    {#if reading.network?.read_as && !isAnswered}
      <p class="help read-as" data-testid="read-as">{capitalise(reading.network.read_as)}.</p>
    {/if}
  </div>
{/if}

<style>
  .format {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 8px;
  }
  .candidates {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 6px;
  }
  .candidates span {
    width: 100%;
    font-weight: 550;
  }
  .candidates button {
    height: auto;
    min-height: 34px;
    white-space: normal;
    text-align: left;
  }
  pre {
    margin: 0;
    padding: 7px 11px;
    max-height: 7.2em;
    overflow: auto;
    contain: inline-size;
    font: var(--t0) / 1.5 var(--mono);
    background: var(--sunk);
    border-radius: var(--r1);
  }
  .read-as {
    overflow-wrap: anywhere;
  }
  summary {
    cursor: pointer;
    color: var(--ink-2);
  }
  .columns {
    display: grid;
    grid-template-columns: minmax(0, 1fr) 13em;
    align-items: center;
    gap: 6px 10px;
    margin-top: 8px;
  }
  .columns button {
    grid-column: 1 / -1;
  }
  .cells {
    display: block;
    contain: inline-size;
    white-space: nowrap;
    font: var(--t0) / 1.5 var(--mono);
    color: var(--ink-3);
  }
</style>
