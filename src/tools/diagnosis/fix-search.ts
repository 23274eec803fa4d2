// This module imports nothing, because the setup of every test file loads it.

/** swarmlab's own tests turn the search for a fix off, unless they are about it. */
export const fixSearch = { isEnabled: true };
