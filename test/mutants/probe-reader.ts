// Reads the probes of `probes.ts`, in the process that runs the instrumented sources.

declare global {
  var mutantProbes: Uint8Array | undefined;
}

/** Code that runs while the modules load affects every run. */
let reachedByLoading: readonly number[] | undefined;

/** Call it before each run, after the sources are loaded. */
export function resetProbes(): void {
  reachedByLoading ??= reachedMutants();
  globalThis.mutantProbes?.fill(0);
}

/** The indexes of the mutants that the run has reached. */
export function reachedMutants(): number[] {
  const probes = globalThis.mutantProbes ?? new Uint8Array();
  return [...(reachedByLoading ?? []), ...[...probes.keys()].filter((i) => probes[i] === 1)];
}
