/** The commands that lead through time. */
import { run } from '../run/run.svelte'
import { session } from '../run/session.svelte'
import { ui } from '../state/openPanels.svelte'
import { sweepPage } from '../state/sweepPage.svelte'
import { controlRefusal, faster, fork, jump, redo, stepTime, undo, undoes } from '../state/timeActions'
import { group, type Command } from './command'

export const [BACK, FORWARD] = ['Jump back', 'Jump forward']

/** Whether the stage is in sight. While Learn, a sweep or an explanation covers it, no command changes the run. */
export const showsRun = (): boolean => !sweepPage.sweep && ui.why === null && ui.lesson !== 'all'

export function timeCommands(): Command[] {
  if (run.real || !showsRun()) return []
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
        {
          label: 'Slower',
          icon: 'minus',
          words: 'speed slow motion replay slowly',
          keys: ['['],
          does: () => faster(-1),
        },
        { label: 'Faster', icon: 'plus', words: 'speed', keys: [']'], does: () => faster(1) },
        {
          label: 'Back to now',
          icon: 'step',
          words: 'present live',
          keys: ['N'],
          idle: needsPast,
          does: () => session.seek(null),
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
    ...group(
      BACK,
      [
        { label: 'The start', keys: ['Shift+Home'], does: () => session.seek(0) },
        { label: 'Previous fault', keys: ['Shift+1'], does: () => jump('fault', -1) },
        { label: 'Previous publication', keys: ['Shift+2'], does: () => jump('publication', -1) },
        { label: 'Previous missed delivery', keys: ['Shift+3'], does: () => jump('miss', -1) },
        {
          label: '10 s back',
          words: 'jump to rewind ten seconds',
          keys: ['J'],
          does: () => session.skip(-10),
        },
        { label: 'One second back', keys: ['Shift+J'], does: () => session.step('second', true) },
        { label: 'One round back', keys: ['Shift+,'], does: () => session.step('round', true) },
        { label: 'One message back', does: () => stepTime(true, 'message') },
        session.stepRule !== null && { label: 'One rule back', does: () => stepTime(true) },
        { label: 'One event back', keys: ['Shift+.'], does: () => session.step('event', true) },
      ],
      { refusal, icon: 'stepBack', words: 'jump to step rewind previous' },
    ),
    ...group(
      FORWARD,
      [
        { label: 'Next fault', keys: ['1'], does: () => jump('fault', 1) },
        { label: 'Next publication', keys: ['2'], does: () => jump('publication', 1) },
        { label: 'Next missed delivery', keys: ['3'], does: () => jump('miss', 1) },
        {
          label: '10 s forward',
          hint: 'up to now',
          words: 'jump to skip ten seconds',
          keys: ['L'],
          does: () => session.skip(10),
        },
        { label: 'One second forward', keys: ['Shift+L'], does: () => session.step('second') },
        {
          label: 'One round forward',
          hint: 'every timer fires',
          keys: [','],
          does: () => session.step('round'),
        },
        { label: 'One message forward', does: () => stepTime(false, 'message') },
        session.stepRule !== null && { label: 'One rule forward', does: () => stepTime(false) },
        { label: 'One event forward', keys: ['.'], does: () => session.step('event') },
      ],
      { refusal, icon: 'step', words: 'jump to step skip next' },
    ),
  ]
}
