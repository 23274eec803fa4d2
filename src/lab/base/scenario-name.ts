// Recognizes a scenario, which the page cannot run.

export function isScenarioName(name: string): boolean {
  return /\.[cm]?[jt]sx?$/.test(name);
}
