/** Exit codes of the swarmlab command. */
export const exitCodes = { passed: 0, failed: 1, usage: 2 } as const;
