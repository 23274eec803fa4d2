// Recognizes a scenario file by its JavaScript or TypeScript extension. The web playground cannot run such files.

export function isScenarioName(name: string): boolean {
  return /\.[cm]?[jt]sx?$/.test(name);
}
