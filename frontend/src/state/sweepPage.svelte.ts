/** Holds whether the web UI shows a run or a sweep. */
class SweepPage {
  /** The sweep that is shown, whose `id` is null for a new sweep. It is null while a run is shown. */
  sweep = $state.raw<{ id: string | null } | null>(null)
  /** The settings of the chart, which are the hash of the address. For a new sweep, 'form' means that the form is unfolded. */
  chart = $state('')
  /** Title of the browser tab. */
  title = $state('Sweep')

  open(id: string | null, chart = ''): void {
    this.sweep = { id }
    this.chart = chart
  }

  leave(): void {
    this.sweep = null
    this.chart = ''
  }
}

export const sweepPage = new SweepPage()
