/** Tells whether to enforce the time limits of the tests, which needs a quiet machine. */
export const MEASURING = process.env.E2E_MEASURE === '1'
