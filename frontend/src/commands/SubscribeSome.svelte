<!-- Subscribes some nodes, which are chosen at random. -->
<script lang="ts">
  import { nodeCount } from '../run/model'
  import { run } from '../run/run.svelte'
  import { submit } from '../util/forms'
  import { subscribeSome } from './networkActions'
  import ChannelChoice from './ChannelChoice.svelte'

  let { ondone }: { ondone: () => void } = $props()

  const id = $props.id()
  let k = $state(Math.min(8, nodeCount(run.world)))
  const valid = $derived(Number.isInteger(k) && k >= 1 && k <= nodeCount(run.world))

  function subscribe(): void {
    if (!valid) return
    void subscribeSome(k)
    ondone()
  }
</script>

<!-- The choice of a channel has a form of its own, and forms cannot be nested. -->
<div class="line buttons">
  <form {id} class="line buttons" onsubmit={submit(subscribe)}>
    Subscribe
    <input
      class="input"
      type="number"
      min="1"
      max={nodeCount(run.world)}
      step="1"
      aria-label="How many nodes"
      bind:value={k}
    />
    random nodes to
  </form>
  <ChannelChoice />
  <button class="solid" form={id} disabled={!valid}>Subscribe</button>
</div>

<style>
  .line {
    align-items: center;
  }
  .input {
    width: 72px;
  }
  .solid {
    margin-left: auto;
  }
</style>
