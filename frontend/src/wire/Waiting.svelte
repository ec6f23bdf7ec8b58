<!-- Says that the web UI is waiting for a busy server. -->
<script lang="ts" module>
  export interface Wait {
    /** What the server said. */
    reason: string
    /** Time of the next try, as Date.now() counts. */
    at: number
    stop: () => void
  }
</script>

<script lang="ts">
  let { waiting }: { waiting: { all: Wait[] } } = $props()
  const wait = $derived(waiting.all[0])
  let now = $state(0)

  $effect(() => {
    if (!wait) return undefined
    now = Date.now()
    const timer = setInterval(() => (now = Date.now()), 250)
    return () => clearInterval(timer)
  })
</script>

<div role="status">
  {#if wait}
    <div class="message" data-testid="waiting">
      <div class="text">
        <b>Waiting for the server:</b>
        {wait.reason}.
        <span aria-hidden="true">Next try in {Math.max(1, Math.ceil((wait.at - now) / 1000))}&nbsp;s.</span>
      </div>
      <button class="outline" onclick={() => waiting.all.forEach(({ stop }) => stop())}>Stop waiting</button>
    </div>
  {/if}
</div>

<style>
  .message {
    position: relative;
    z-index: 40;
    display: flex;
    gap: 4px 12px;
    align-items: center;
    padding: 5px 8px 5px 22px;
    background: var(--panel);
    box-shadow: 0 -1px var(--line);
    color: var(--ink-2);
  }
  b {
    color: var(--ink);
    font-weight: 650;
  }
  button {
    flex: none;
  }
</style>
