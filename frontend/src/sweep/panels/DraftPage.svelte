<!-- A new sweep: the form, the list of parameters, and earlier sweeps. -->
<script lang="ts">
  import './zones.css'
  import { draft } from '../draft.svelte'
  import DraftForm from './DraftForm.svelte'
  import { sweepPage } from '../../state/sweepPage.svelte'
  import SavedSweeps from './SavedSweeps.svelte'
  import FieldList from './FieldList.svelte'

  void draft.load()
  sweepPage.title = 'New sweep'
  $effect(() => {
    if (draft.scenario.lacksNetwork) void draft.writeNetwork()
  })
  $effect(() => {
    if (draft.document && draft.ready) return draft.requestEstimate(draft.document)
    return undefined
  })
</script>

<div class="zone side scroll"><DraftForm /></div>
<div class="zone scroll"><FieldList /></div>
<div class="zone side scroll"><SavedSweeps /></div>
