/**
 * Whether to repeat tests with more data: every lesson, more window sizes, and more journeys on a static host.
 * tests/long/test_browser.py sets the variable.
 */
export const LONG = process.env.E2E_LONG === '1'

/** These values in the long suite, and none otherwise. */
export const ifLong = <T>(...values: T[]): T[] => (LONG ? values : [])
