// The working directory of scripts and scenarios.

/** Where the user's folder appears on every machine. */
export const scriptFolder = '/lab';
