<!-- What can be done to the network as a whole. -->
<script lang="ts">
  import { COMMANDS } from '../run/commands'
  import { act, cutInTwo, publishSome, restoreAll, subscribeSome } from './actions'
  import { loseAsMeasured, losesTooLittle } from '../state/measured'
  import { stopsOrStarts } from '../run/mobility'
  import { run } from '../run/run.svelte'
  import { session } from '../run/session.svelte'
  import { ui } from '../state/openPanels.svelte'
  import { embedding } from '../util/embedding'
  import { inPage } from '../wire/connection'
  import ChannelChoice from './ChannelChoice.svelte'
  import Icon from '../ui/Icon.svelte'
  import LossField from './LossField.svelte'
  import GlyphIcon from '../ui/GlyphIcon.svelte'
  import { submit } from '../util/forms'

  let { onclose }: { onclose: () => void } = $props()

  let k = $state(Math.min(8, run.world.n || 8))
  let storming = $state(false)
  let hiding = $state(false)
  const layers = $derived(run.protocol?.layers ?? [])
  const walking = $derived(stopsOrStarts(run.scenario, run.state?.t ?? 0))
  const valid = $derived(Number.isInteger(k) && k >= 1 && k <= Math.max(1, run.world.n))

  function showFlight(): void {
    session.pause()
    ui.flight = true
  }

  function then(action: () => unknown): void {
    onclose()
    void action()
  }
</script>

{#if hiding}
  {#await import('./HideFault.svelte') then { default: HideFault }}
    <HideFault ondone={onclose} />
  {/await}
{/if}
<div class="list" hidden={hiding}>
  <div class="row head">
    <b>On the whole network</b>{#if run.offers('subscribe') || run.offers('publish')}<ChannelChoice />{/if}
  </div>
  {#if run.offers('subscribe')}<form
      class="row"
      onsubmit={submit(() => {
        if (valid) then(() => subscribeSome(k))
      })}
    >
      <label class="count">
        <GlyphIcon name="sub" /> Subscribe
        <input
          class="input"
          type="number"
          min="1"
          max={run.world.n}
          step="1"
          aria-label="How many nodes"
          bind:value={k}
        />
        at random
      </label>
      <button class="outline" disabled={!valid}>Go</button>
    </form>{/if}
  {#if run.offers('publish')}<button class="item" onclick={() => then(publishSome)}>
      <GlyphIcon name="pub" />Publish from a random node
    </button>{/if}
  {#if !run.offers('subscribe') && !run.offers('publish')}<p class="mute">
      {run.protocol?.title} has no subscriptions and publications.
    </p>{/if}
  <hr />
  <button class="item" onclick={() => then(() => act({ do: 'corrupt', node: '*', layer: '*' }))}>
    <GlyphIcon name="corrupted" />Corrupt every variable
  </button>
  <div class="layers">
    <span class="mute">or only</span>
    {#each layers as layer (layer.name)}
      <button class="chip" onclick={() => then(() => act({ do: 'corrupt', node: '*', layer: layer.name }))}>
        {layer.title}
      </button>
    {/each}
  </div>
  <button class="item" aria-expanded={storming} onclick={() => (storming = !storming)}>
    <GlyphIcon name={COMMANDS.storm.symbol} />{COMMANDS.storm.title}<span class="turn">
      <Icon name="chevron" small />
    </span>
  </button>
  {#if storming}{#await import('./Storm.svelte') then { default: Storm }}<Storm
        onstart={onclose}
      />{/await}{/if}
  <div class="row loss"><GlyphIcon name="loss" /><LossField ondone={onclose} /></div>
  {#if !run.real && losesTooLittle()}<button class="item" onclick={() => then(loseAsMeasured)}>
      <GlyphIcon name="loss" />Use measured link loss, in a new run
    </button>{/if}
  {#if !run.real}<button class="item" onclick={() => then(showFlight)}>
      <Icon name="traffic" />Deliver, hold or drop a message…
    </button>{/if}
  <button class="item" onclick={() => then(cutInTwo)}>
    <GlyphIcon name={COMMANDS.partition.symbol} />{COMMANDS.partition.title}
  </button>
  {#if walking}<button class="item" onclick={() => then(() => act({ do: walking }))}>
      <GlyphIcon name={COMMANDS[walking].symbol} />{COMMANDS[walking].title}
    </button>{:else if !run.real}<button class="item" onclick={() => then(() => (ui.setup = 'mobility'))}>
      <GlyphIcon name="move" />Make nodes mobile…
    </button>{/if}
  <hr />
  {#if !run.real}<button class="item" onclick={() => then(() => ui.place({ do: 'add-node', node: null }))}>
      <GlyphIcon name={COMMANDS['add-node'].symbol} />{COMMANDS['add-node'].title}
    </button>{/if}
  <button class="item" onclick={() => then(restoreAll)}>
    <GlyphIcon name="restore" />Restore everything that failed
  </button>
  <hr />
  <button class="item" disabled={run.hunting} onclick={() => (hiding = true)}>
    <Icon name="search" />{COMMANDS.plant.title}…
  </button>
  {#if !inPage && !embedding && !run.edited}<button
      class="item"
      onclick={() => then(() => (ui.asking = true))}
    >
      <Icon name="present" />Ask the audience…
    </button>{/if}
</div>

<style>
  .list {
    display: grid;
    gap: 4px;
  }
  .head {
    margin-bottom: 4px;
  }
  .item {
    display: flex;
    gap: 10px;
    align-items: center;
    height: 32px;
    padding: 0 6px;
    margin: 0 -6px;
    text-align: left;
  }
  .item:hover {
    background: var(--sunk);
  }
  .turn {
    margin-left: auto;
    color: var(--ink-3);
  }
  [aria-expanded='true'] .turn {
    rotate: 180deg;
  }
  .count {
    display: flex;
    gap: 7px;
    align-items: center;
  }
  .count .input {
    width: 56px;
    height: 28px;
    padding: 2px 6px;
  }
  .outline {
    height: 28px;
    padding: 0 10px;
  }
  .layers {
    display: flex;
    flex-wrap: wrap;
    gap: 4px;
    align-items: center;
    padding-left: 26px;
  }
  .layers .chip {
    border: 1px solid var(--line);
    color: var(--ink-2);
  }
  .loss {
    justify-content: flex-start;
    margin-top: 4px;
  }
  hr {
    border: 0;
    border-top: 1px solid var(--line);
    margin: 4px 0;
  }
</style>
