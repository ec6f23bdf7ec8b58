<!-- Shows a component that is not in the first script, as soon as it has arrived. All other props are passed on to it. -->
<script lang="ts" generics="P extends object">
  import { onMount, type Component, type Snippet } from 'svelte'
  import { later } from '../util/later'
  import NotLoaded from './NotLoaded.svelte'

  interface Props {
    /** The dynamic import of the component. It is read only once. */
    part: () => Promise<{ default: Component<P> }>
    /** The component has no room for a text in its place, like a mark on a picture. The story line says that it is missing. */
    quiet?: boolean
    /** Replaces the usual text in the component's place. Its argument is whether the component is still loading. */
    instead?: Snippet<[boolean]>
  }
  /** Svelte's type for no props at all would also forbid the props above. */
  type Passed = P extends Record<string, never> ? object : P
  let { part, quiet = false, instead, ...props }: Props & NoInfer<Passed> = $props()

  let Part = $state.raw<Component<P>>()
  let yet = $state(true)
  onMount(() => {
    later(part).then(
      (loaded) => (Part = loaded.default),
      () => (yet = false),
    )
  })
</script>

{#if Part}<Part {...props as P} />
{:else if instead}{@render instead(yet)}
{:else if !quiet}<NotLoaded {yet} />{/if}
