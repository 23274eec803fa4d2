// Locates the documentation of a rule. The pages in docs/rules/ ship with the package.

/** A rule's path within the package: `docs/rules/managers.md#r-r3` for `R-R3`. */
export function pageOf(reference: string): string {
  return `docs/rules/${pageName(reference.charAt(2))}.md#${reference.toLowerCase()}`;
}

/** The letter after `R-` identifies the rule's topic. */
function pageName(letter: string): string {
  switch (letter) {
    case 'R':
      return 'managers';
    case 'O':
      return 'orchestration';
    case 'N':
      return 'network';
    case 'D':
      return 'docker';
    default:
      return 'scheduler';
  }
}
