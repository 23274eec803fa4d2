// This module imports nothing, because the setup of every test file loads it.

/** The steps of a report that make many runs. swarmlab's own tests turn each off, unless they are about it. */
export const reportSteps = { findsFix: true, triesOtherSeeds: true };
