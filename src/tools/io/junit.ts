// Formats results as JUnit XML.

export interface TestCase {
  readonly name: string;
  /** The case ran and did not pass. A case without any of the three messages passed. */
  readonly failure?: string;
  /** The case could not run. */
  readonly error?: string;
  /** The case was left out, for this reason. */
  readonly skipped?: string;
}

const outcomes = ['error', 'failure', 'skipped'] as const;

export function suiteText(cases: readonly TestCase[]): string {
  const countOf = (outcome: (typeof outcomes)[number]): number =>
    cases.filter((each) => each[outcome] !== undefined).length;
  const errors = countOf('error') === 0 ? '' : ` errors="${countOf('error')}"`;
  const skipped = countOf('skipped') === 0 ? '' : ` skipped="${countOf('skipped')}"`;
  return [
    '<?xml version="1.0" encoding="UTF-8"?>',
    '<testsuites>',
    `  <testsuite name="swarmlab check" tests="${cases.length}" failures="${countOf('failure')}"${errors}${skipped}>`,
    ...cases.map(caseText),
    '  </testsuite>',
    '</testsuites>',
    '',
  ].join('\n');
}

function caseText({ name, ...messages }: TestCase): string {
  const outcome = outcomes.find((each) => messages[each] !== undefined);
  const openTag = `    <testcase classname="swarmlab" name="${escaped(name)}"`;
  return outcome === undefined
    ? `${openTag}/>`
    : `${openTag}>\n      <${outcome} message="${escaped(messages[outcome] ?? '')}"/>\n    </testcase>`;
}

const entities: ReadonlyMap<string, string> = new Map([
  ['&', '&amp;'],
  ['<', '&lt;'],
  ['>', '&gt;'],
  ['"', '&quot;'],
  ['\n', '&#10;'],
]);

/** XML 1.0 allows no other control characters, no half of a surrogate pair, and neither U+FFFE nor U+FFFF. */
const forbidden = /[^\P{Cc}\t\n\x7f-\x9f]|[\p{Cs}\ufffe\uffff]/gu;

function escaped(text: string): string {
  return text.replace(forbidden, ' ').replace(/[&<>"\n]/g, (char) => entities.get(char) ?? '');
}
