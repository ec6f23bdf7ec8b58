/** Words the chosen run, and opens it in Play, where its digest is compared. */
import { tick } from 'svelte'
import { introduction } from '../state/introduction.svelte'
import { notices } from '../state/notices.svelte'
import { opening } from '../state/open.svelte'
import { ui } from '../state/openPanels.svelte'
import { sweepPage } from '../state/sweepPage.svelte'
import { capitalise } from '../util/format'
import type { NewSession, SweepRun } from '../wire/messages.gen'
import { pointName } from './dimensions'
import { countsOf } from './failures/losses'
import { runText, seedText } from './failures/words'
import { DELIVERY_RATIO } from './measures'
import { runSentence } from './moment'
import { replayTimes } from './replayTimes'
import type { Result } from './result.svelte'

/** Selects a run, and scrolls to its replay, which is below the chart in a narrow window. */
export async function chooseRun(result: Result, run: number): Promise<void> {
  await result.select(run)
  await tick()
  document.querySelector('.run-pane')?.scrollIntoView({ block: 'nearest' })
}

/** Returns the metric at whose moment a run opens. A run of the map opens at its first miss, which *Why?* explains. */
export function momentMetric({ maps, measure }: Result, run: SweepRun | null): string {
  const counts = run && maps.isShown && countsOf(run.metrics)
  if (!counts) return measure.name
  return counts.delivered === counts.expected && counts.cut_off ? 'cut_off' : DELIVERY_RATIO
}

/** Returns what the pane beside the chart and Play say about the chosen run. */
export function wordsOf({ runSession, recorded: { measure }, dims, job, maps }: Result, run: SweepRun) {
  const { replay } = runSession
  // The names of the nodes come with the connection.
  const moment = replay?.run.welcomed ? runSession.moment : null
  const value = run.metrics[measure.name] ?? null
  const counts = maps.isShown && countsOf(run.metrics)
  const failed = maps.nodeAt(run.point)
  // The sentence about a failure names its node already.
  const axes = counts ? maps.held.map(({ dim }) => dim) : dims
  return {
    sentence: run.error
      ? 'This run failed.'
      : counts
        ? runText(failed && maps.nameOf(failed), counts)
        : runSentence(
            measure,
            value,
            moment,
            (id) => replay?.run.name(id) ?? id,
            run.metrics[DELIVERY_RATIO],
          ),
    name: `${capitalise([pointName(run.values, axes), seedText(run, counts ? maps.map : null)].filter(Boolean).join(', '))}.`,
    detail: (counts ? moment?.cause : moment?.detail) ?? '',
    caveat: job?.outdated ? `Engine ${run.engine} measured this dot, so its replay may differ.` : '',
  }
}

/** Opens the chosen run at the moment that is shown. With `explains`, it opens *Why?* for the moment's publication. */
export function openRun(result: Result, run: SweepRun, explains = false): Promise<void> {
  void result.select(run.run)
  if (run.no_replay) return Promise.resolve()
  const { sweep } = sweepPage
  return result.attempt(async () => {
    await result.runSession.settled
    if (result.selected !== run.run || sweepPage.sweep !== sweep) return
    const { replay, moment } = result.runSession
    const { sentence, name, detail, caveat } = wordsOf(result, run)
    const { at_s, to_s } = replayTimes(moment, run)
    const from_s = explains ? to_s : replay?.ready ? (replay.run.state?.t ?? at_s) : at_s
    const asked = { scenario: run.document, from_s, digest: run.digest, play: false }
    const hasOpened = await openFromSweep(
      result,
      asked,
      sentence,
      [name, detail, caveat].filter(Boolean).join(' '),
    )
    if (hasOpened && explains && moment) [ui.why, ui.whySubscriber] = [moment.publication, moment.node ?? '']
  })
}

/** Opens a session in Play, with a notice that leads back to the sweep. Returns false if a later request has overtaken it. */
export async function openFromSweep(
  result: Result,
  asked: NewSession,
  title: string,
  text: string,
): Promise<boolean> {
  const [earlier, { chart }] = [opening.key, sweepPage]
  introduction.end()
  if (!(await opening.replace(asked))) return false
  sweepPage.leave()
  notices.showWithRun(title, text, {
    label: 'Back to the sweep',
    run() {
      // The questions of the start page are about the run in Play, so the user's own run returns too.
      if (opening.previousRuns.at(-1) === earlier) opening.goBack()
      sweepPage.open(result.id, chart)
    },
  })
  return true
}
