/** Limits the length of links to what browsers open. */

/** The most characters after the `#`. Chromium opens no address of more than 2 MiB. */
export const MAX_LINK = 2_000_000
export const TOO_LONG = 'Browsers cannot open a link this long. Download the scenario, and send that file'
