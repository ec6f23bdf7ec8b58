<!-- Moments to jump to, and single steps, each with its key. -->
<script lang="ts">
  import { session } from '../run/session.svelte'
  import { TIME_ACTIONS, untilChoices, untilText } from '../state/timeActions'
  import Icon from '../ui/Icon.svelte'
  import Popover from '../ui/Popover.svelte'

  let open = $state(false)
</script>

<Popover label="Jump to" bind:open side="above" width={480}>
  {#snippet button()}Jump to<Icon name="chevron" small />{/snippet}
  <div class="columns">
    {#each ['back', 'on'] as const as group (group)}
      <ul>
        {#each TIME_ACTIONS.filter((action) => action.group === group) as { title, keys, run: act } (title)}
          <li>
            <button
              class="item"
              onclick={() => {
                open = false
                void act()
              }}
            >
              <span>{title}</span><kbd class="kbd">{keys[0]}</kbd>
            </button>
          </li>
        {/each}
      </ul>
    {/each}
  </div>
  <div class="until">
    <span class="label" id="until">Play until</span>
    <ul aria-labelledby="until">
      {#each untilChoices() as choice (choice.what + choice.name)}
        <li>
          <button
            class="item"
            onclick={() => {
              open = false
              session.withShownCode(() => session.playUntil(choice.what, choice.name))
            }}
          >
            <span>{untilText(choice)}</span>
          </button>
        </li>
      {/each}
    </ul>
  </div>
</Popover>

<style>
  .columns {
    display: grid;
    grid-template-columns: 1fr 1fr;
    gap: 0 20px;
  }
  .until {
    margin-top: 12px;
    padding-top: 12px;
    border-top: 1px solid var(--line);
  }
  .until .label {
    display: block;
    margin-bottom: 4px;
  }
  .until ul {
    display: grid;
    grid-template-columns: 1fr 1fr;
    gap: 0 20px;
  }
  .item {
    display: flex;
    justify-content: space-between;
    align-items: center;
    gap: 10px;
    width: 100%;
    min-height: 32px;
    text-align: left;
  }
  .item span::first-letter {
    text-transform: capitalize;
  }
  .item:hover {
    background: var(--sunk);
  }
  @media (max-width: 640px) {
    .item {
      min-height: 44px;
    }
    .kbd {
      display: none;
    }
  }
</style>
