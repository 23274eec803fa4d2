/** An answer without the keys that need further runs of its counterexamples, which a merge cannot make. */
export function withoutOutages(answer: unknown): unknown {
  return JSON.parse(
    JSON.stringify(answer, (key, value) => (key === 'outage' || key === 'odds' ? undefined : value)),
  );
}
