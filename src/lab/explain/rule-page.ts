// Locates the documentation of a rule. The pages in docs/rules/ ship with the package.

/** The letter after `R-` identifies the rule's topic. All other letters belong to the scheduler. */
const pageNames: Readonly<Record<string, string>> = {
  R: 'managers',
  O: 'orchestration',
  N: 'network',
  D: 'docker',
};

/** A rule's path within the package: `docs/rules/managers.md#r-r3` for `R-R3`. */
export function pageOf(reference: string): string {
  const name = pageNames[reference.charAt(2)] ?? 'scheduler';
  return `docs/rules/${name}.md#${reference.toLowerCase()}`;
}
