/** Defines the outlines of symbols as SVG path data around (0, 0). */
/** Rounds a number for path data. */
export const n = (x: number): string => String(Math.round(x * 1000) / 1000)

/** Moves an outline whose only absolute commands are M, L and H. */
export const moved = (d: string, dx: number, dy: number): string =>
  d.replaceAll(
    /([MLH])([-\d.]+)(?: ([-\d.]+))?/g,
    (_, command: string, x: string, y?: string) => `${command}${n(+x + dx)}${y ? ` ${n(+y + dy)}` : ''}`,
  )

export const shape = {
  circle: (r: number, x = 0, y = 0): string =>
    `M${n(x - r)} ${n(y)}a${n(r)} ${n(r)} 0 1 0 ${n(2 * r)} 0a${n(r)} ${n(r)} 0 1 0 ${n(-2 * r)} 0z`,
  square: (r: number): string => `M${n(-r)} ${n(-r)}h${n(2 * r)}v${n(2 * r)}h${n(-2 * r)}z`,
  diamond: (r: number): string => `M0 ${n(-r)}L${n(r)} 0L0 ${n(r)}L${n(-r)} 0z`,
  hexagon: (r: number): string =>
    `M${n(r)} 0L${n(r / 2)} ${n(r * 0.87)}H${n(-r / 2)}L${n(-r)} 0L${n(-r / 2)} ${n(-r * 0.87)}H${n(r / 2)}z`,
  bolt: (r: number): string =>
    `M${n(r * 0.13)} ${n(-r * 0.62)}L${n(-r * 0.2)} ${n(r * 0.04)}H${n(r * 0.2)}L${n(-r * 0.13)} ${n(r * 0.62)}`,
  zigzag: (r: number): string =>
    `M${n(-r)} ${n(r * 0.4)}L${n(-r * 0.5)} ${n(-r * 0.45)}L0 ${n(r * 0.4)}L${n(r * 0.5)} ${n(-r * 0.45)}L${n(r)} ${n(r * 0.4)}`,
  /** Points along +x, its point at s. */
  arrow: (s: number): string =>
    `M${n(-s * 0.75)} ${n(-s * 0.62)}L${n(s)} 0L${n(-s * 0.75)} ${n(s * 0.62)}L${n(-s * 0.3)} 0z`,
  /** An open arrowhead that points along +x. */
  chevron: (s: number): string => `M${n(-s * 0.55)} ${n(-s)}L${n(s * 0.55)} 0L${n(-s * 0.55)} ${n(s)}`,
  cross: (r: number): string => `M${n(-r)} ${n(-r)}L${n(r)} ${n(r)}M${n(r)} ${n(-r)}L${n(-r)} ${n(r)}`,
  plus: (r: number): string => `M${n(-r)} 0H${n(r)}M0 ${n(-r)}V${n(r)}`,
  /** Arrows up, down, left and right. */
  move: (r: number): string => {
    const [tip, side] = [n(r * 0.62), n(r * 0.32)]
    return (
      `M0 ${n(-r)}V${n(r)}M${n(-r)} 0H${n(r)}` +
      `M-${side} -${tip}L0 ${n(-r)}L${side} -${tip}M-${side} ${tip}L0 ${n(r)}L${side} ${tip}` +
      `M-${tip} -${side}L${n(-r)} 0L-${tip} ${side}M${tip} -${side}L${n(r)} 0L${tip} ${side}`
    )
  },
  /** Lost by chance: rays. The message came along +x. */
  rays: (s: number): string =>
    Array.from({ length: 6 }, (_, i) => {
      const [c, d] = [Math.cos((i * Math.PI) / 3 + 0.4), Math.sin((i * Math.PI) / 3 + 0.4)]
      return `M${n(c * s * 0.4)} ${n(d * s * 0.4)}L${n(c * s)} ${n(d * s)}`
    }).join(''),
  /** Too weak: fading waves. */
  waves: (s: number): string =>
    [
      [-0.75, 0.95],
      [-0.05, 0.62],
      [0.6, 0.3],
    ]
      .map(([x = 0, h = 0]) => `M${n(x * s)} ${n(-h * s)}Q${n((x + h * 0.55) * s)} 0 ${n(x * s)} ${n(h * s)}`)
      .join(''),
  /** Collision: two arrows. */
  clash: (s: number): string =>
    `M${n(-s)} ${n(-s * 0.8)}L${n(-s * 0.14)} 0L${n(-s)} ${n(s * 0.8)}M${n(s)} ${n(-s * 0.8)}L${n(s * 0.14)} 0L${n(s)} ${n(s * 0.8)}`,
  /** Dead end: a line that runs into a wall. A cross would look like a cut link. */
  wall: (s: number): string => `M${n(-s * 0.8)} 0H${n(s * 0.2)}M${n(s * 0.2)} ${n(-s * 0.55)}V${n(s * 0.55)}`,
  /** Channel busy: two bars. */
  bars: (s: number): string =>
    `M${n(-s * 0.42)} ${n(-s * 0.8)}V${n(s * 0.8)}M${n(s * 0.42)} ${n(-s * 0.8)}V${n(s * 0.8)}`,
  line: (half: number): string => `M${n(-half)} 0H${n(half)}`,
  tick: (r: number): string =>
    `M${n(-r * 0.46)} ${n(r * 0.03)}L${n(-r * 0.13)} ${n(r * 0.36)}L${n(r * 0.47)} ${n(-r * 0.31)}`,
}
