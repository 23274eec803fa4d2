// Formats results as JUnit XML.

export interface TestCase {
  readonly name: string;
  /** Absent if the case passed. */
  readonly failure?: string;
}

export function suiteText(cases: readonly TestCase[]): string {
  const failed = cases.filter(({ failure }) => failure !== undefined).length;
  return [
    '<?xml version="1.0" encoding="UTF-8"?>',
    '<testsuites>',
    `  <testsuite name="swarmlab check" tests="${cases.length}" failures="${failed}">`,
    ...cases.map(caseText),
    '  </testsuite>',
    '</testsuites>',
    '',
  ].join('\n');
}

function caseText({ name, failure }: TestCase): string {
  const openTag = `    <testcase classname="swarmlab" name="${escaped(name)}"`;
  return failure === undefined
    ? `${openTag}/>`
    : `${openTag}>\n      <failure message="${escaped(failure)}"/>\n    </testcase>`;
}

const entities: ReadonlyMap<string, string> = new Map([
  ['&', '&amp;'],
  ['<', '&lt;'],
  ['>', '&gt;'],
  ['"', '&quot;'],
  ['\n', '&#10;'],
]);

function escaped(text: string): string {
  // XML 1.0 does not allow other control characters.
  // biome-ignore lint/suspicious/noControlCharactersInRegex: the pattern removes them
  return text.replace(/[&<>"\n]/g, (char) => entities.get(char) ?? '').replace(/[\0-\x08\x0b-\x1f]/g, ' ');
}
