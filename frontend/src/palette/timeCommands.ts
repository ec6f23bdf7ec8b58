/** Defines the commands that control simulated time: pausing, speed, steps, jumps, undo and redo. */
import { run } from '../run/run.svelte'
import { session } from '../run/session.svelte'
import { ui } from '../state/openPanels.svelte'
import { sweepPage } from '../state/sweepPage.svelte'
import {
  controlRefusal,
  faster,
  fork,
  jump,
  redo,
  replaySlowly,
  stepTime,
  undo,
  undoes,
} from '../state/timeActions'
import { group, type Command } from './command'

export const [BACK, FORWARD] = ['Jump back', 'Jump forward']

/** Whether the stage is in sight, and not covered by Learn or a sweep. */
export const showsStage = (): boolean => !sweepPage.sweep && ui.lesson !== 'all'
/** Whether commands may change the run: the stage is in sight, and does not show an explanation. */
export const showsRun = (): boolean => showsStage() && ui.why === null

/** Returns the commands that jump or step backward (-1) or forward (1) in time. */
function jumps(way: -1 | 1, refusal: string): Command[] {
  const back = way < 0
  const [next, onward, shift] = back ? ['Previous', 'back', 'Shift+'] : ['Next', 'forward', '']
  return group(
    back ? BACK : FORWARD,
    [
      back && { label: 'The start', keys: ['Shift+Home'], does: () => session.seek(0) },
      { label: `${next} fault`, keys: [`${shift}1`], does: () => jump('fault', way) },
      { label: `${next} publication`, keys: [`${shift}2`], does: () => jump('publication', way) },
      { label: `${next} missed delivery`, keys: [`${shift}3`], does: () => jump('miss', way) },
      {
        label: `10 s ${onward}`,
        hint: back ? '' : 'up to now',
        words: `jump to ${back ? 'rewind' : 'skip'} ten seconds`,
        keys: [back ? 'J' : 'L'],
        does: () => session.skip(10 * way),
      },
      {
        label: `One second ${onward}`,
        keys: [back ? 'Shift+J' : 'Shift+L'],
        does: () => session.step('second', back),
      },
      {
        label: `One round ${onward}`,
        hint: back ? '' : 'every timer fires',
        keys: [`${shift},`],
        does: () => session.step('round', back),
      },
      { label: `One message ${onward}`, does: () => stepTime(back, 'message') },
      session.stepRule !== null && { label: `One rule ${onward}`, does: () => stepTime(back) },
      { label: `One event ${onward}`, keys: [`${shift}.`], does: () => session.step('event', back) },
    ],
    {
      refusal,
      icon: back ? 'stepBack' : 'step',
      words: `jump to step ${back ? 'rewind previous' : 'skip next'}`,
    },
  )
}

export function timeCommands(): Command[] {
  if (run.real || !showsStage()) return []
  // Undo also works without a connection, because it can return to the previous run.
  const refusal = session.owner ? '' : controlRefusal()
  const needsPast = run.looksBack ? '' : 'The run is at its latest moment'
  const playing = run.state?.playing
  return [
    ...group(
      'Time',
      [
        {
          label: 'Play or pause',
          icon: playing ? 'pause' : 'play',
          words: 'stop resume',
          keys: ['Space'],
          does: () => session.toggle(),
        },
        { label: 'Slower', icon: 'minus', words: 'speed', keys: ['['], does: () => faster(-1) },
        { label: 'Faster', icon: 'plus', words: 'speed', keys: [']'], does: () => faster(1) },
        { label: 'Replay slowly', icon: 'play', words: 'slow motion', idle: needsPast, does: replaySlowly },
        {
          label: 'Back to now',
          icon: 'step',
          words: 'present live',
          keys: ['N'],
          idle: needsPast,
          does: () => (ui.why === null ? session.seek(null) : (ui.why = null)),
        },
        {
          label: 'Continue from here',
          icon: 'fork',
          words: 'branch fork',
          keys: ['B'],
          idle: needsPast,
          does: fork,
        },
        {
          label: 'Undo',
          icon: 'undo',
          hint: undoes() === 'run' ? 'back to the previous run' : '',
          words: 'revert',
          keys: ['U', 'Ctrl+Z'],
          idle: undoes() ? '' : 'There is nothing to undo',
          does: undo,
        },
        {
          label: 'Redo',
          icon: 'redo',
          keys: ['Shift+U', 'Ctrl+Shift+Z', 'Ctrl+Y'],
          idle: run.state?.redoable ? '' : 'There is nothing to redo',
          does: redo,
        },
      ],
      { refusal },
    ),
    ...jumps(-1, refusal),
    ...jumps(1, refusal),
  ]
}
