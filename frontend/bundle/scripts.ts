/** Divides the web UI into its scripts. docs/architecture.md says what each script is for. */
import type { Rolldown } from 'vite'

/** The parts of tens of kilobytes that most visitors never open: the name of each script, and the modules that are its entries. */
const LARGE: Readonly<Record<string, readonly string[]>> = {
  setup: ['setup/SetupPanel.svelte'],
  editor: [
    'code/CodeView.svelte',
    'code/edit/ShareChange.svelte',
    'code/edit/SharedChange.svelte',
    'code/edit/trial.svelte.ts',
    'lessons/Exercise.svelte',
  ],
  draw: ['draw/Draw.svelte'],
  sweep: ['sweep/panels/Sweep.svelte'],
  charts: ['sweep/charts/chart.ts'],
}

/** Several large parts may use a module of these layers. In one part's script, it would make the others download that part. */
const SHARED = /[\\/]frontend[\\/]src[\\/](util|run|canvas|state|ui)[\\/]/

const isIn = (entries: readonly string[], id: string): boolean =>
  entries.some((entry) => id.replaceAll('\\', '/').endsWith(`/frontend/src/${entry}`))

/**
 * Each group takes its entries, and everything that they import statically and that no earlier group has taken.
 * So a script depends only on earlier scripts, and no script exists merely because two parts share a module.
 */
export const SCRIPTS: Rolldown.CodeSplittingGroup[] = [
  { name: 'index', tags: ['$initial'] },
  {
    debugName: 'later',
    name(id, graph) {
      const isSmallPart =
        graph.getModuleInfo(id)?.dynamicImporters.length && !isIn(Object.values(LARGE).flat(), id)
      return isSmallPart || SHARED.test(id) ? 'later' : null
    },
  },
  ...Object.entries(LARGE).map(([name, entries]) => ({ name, test: (id: string) => isIn(entries, id) })),
]
