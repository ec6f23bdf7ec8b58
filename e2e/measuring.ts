/** Tells whether to enforce time limits, which needs a quiet machine: E2E_MEASURE=1 ./test e2e -- latency first-visit */
export const MEASURING = process.env.E2E_MEASURE === '1'
