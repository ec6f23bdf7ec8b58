/** Computes quantiles of Student's t distribution. The server's intervals have only the level 95 %. */

/** Returns P(|T| ≤ t) for t = √df tan θ. Source: Abramowitz and Stegun, 26.7.3 and 26.7.4. */
function within(theta: number, df: number): number {
  const [sin, cos] = [Math.sin(theta), Math.cos(theta)]
  const isOdd = df % 2 === 1
  let [sum, term] = [0, isOdd ? cos : 1]
  for (let power = isOdd ? 1 : 0; power <= df - 2; power += 2) {
    sum += term
    term *= (cos * cos * (power + 1)) / (power + 2)
  }
  return isOdd ? (2 / Math.PI) * (theta + sin * sum) : sin * sum
}

/** Returns the t that |T| exceeds with probability `alpha`, for a whole number of degrees of freedom from 1 on. */
export function criticalT(alpha: number, df: number): number {
  let [low, high] = [0, Math.PI / 2]
  for (let step = 0; step < 50; step++) {
    const middle = (low + high) / 2
    if (within(middle, df) < 1 - alpha) low = middle
    else high = middle
  }
  return Math.sqrt(df) * Math.tan(low)
}
