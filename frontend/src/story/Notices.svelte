<!-- Shows the hint for placing a node, or else the latest notice. -->
<script lang="ts">
  import { run } from '../run/run.svelte'
  import { session } from '../run/session.svelte'
  import { notices, type Notice } from '../state/notices.svelte'
  import { ui } from '../state/openPanels.svelte'
  import ErrorMessage from '../ui/ErrorMessage.svelte'
  import { called } from '../util/format'
  import Note from './Note.svelte'

  /** Of the notices that it `skips`, only a button is shown. */
  let { skips = [] }: { skips?: readonly number[] } = $props()

  /** What a command has done matters more than the notices before it. Of those, only a button remains. */
  const notice = $derived(
    notices.list.findLast(
      ({ id, commands, ofRun, lasts }) =>
        !skips.includes(id) && (ofRun || lasts || commands === session.commandsGiven),
    ),
  )
  const offer = $derived(notices.list.findLast(({ action }) => action))

  const closed = (title: string): string => (/[.!?…:]$/.test(title) ? title : `${title}.`)

  /** Dismisses a notice and runs the action of its button. */
  function accept({ id, action }: Notice): void {
    notices.dismiss(id)
    action?.run()
  }
</script>

{#if ui.placing && !ui.placing.via}
  {const placed = $derived(run.world.names[ui.placing.node ?? -1])}
  <Note glyph="move" data-testid="placing">
    <b>
      {#if ui.placing.do === 'attach'}Click the new router of {called(placed ?? '')}.
      {:else if ui.placing.do === 'add-link'}Click the node to link with {called(placed ?? '')}.
      {:else if placed !== undefined}Click where {called(placed)} should go.
      {:else}Click where the new node should be.{/if}
    </b>
    {#if placed === undefined}
      It is linked to {run.world.z ? 'all nodes in range' : 'the three nodes nearest to it'}.
    {:else if ui.placing.do === 'move-node' && !matchMedia('(hover: none)').matches}
      You can also move it with the arrow keys, and press Enter.
    {/if}
    {#snippet actions()}<button class="link" onclick={() => (ui.placing = null)}>Cancel</button>{/snippet}
  </Note>
{:else if notice}
  {const { id, title, text, problem, action, ofRun } = $derived(notice)}
  <Note
    glyph={problem || ofRun ? 'bad' : 'info'}
    expands={Boolean(problem?.path)}
    data-testid="notice"
    ondismiss={() => notices.dismiss(id)}
  >
    <b class={{ amber: problem }}>{closed(title)}</b>
    {text}
    <ErrorMessage {problem} />
    {#snippet actions()}
      {#if action}<button class="link offer" onclick={() => accept(notice)}>{action.label}</button>{/if}
    {/snippet}
  </Note>
{:else if offer}
  <button class="link offer" onclick={() => accept(offer)}>{offer.action?.label}</button>
{/if}
