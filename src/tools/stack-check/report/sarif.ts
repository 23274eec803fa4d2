// Problems as a SARIF 2.1.0 log, for code scanning.

import type { Log, Result } from 'sarif';
import { release } from '../../../lab/base/release.ts';
import { type Problem, ruleTexts } from './problems.ts';

/** @param uriOf turns the path of a file into a URI reference */
export function reportSarif(problems: readonly Problem[], uriOf: (path: string) => string): string {
  const rules = Object.entries(ruleTexts).map(([id, { summary, remedy }]) => ({
    id,
    shortDescription: { text: summary },
    fullDescription: { text: `${summary}.` },
    help: { text: literal(`${summary}. ${remedy}.`) },
  }));
  const results = problems.map(
    ({ rule, severity, title, details, file, line, subject }): Result => ({
      ruleId: rule,
      ruleIndex: rules.findIndex(({ id }) => id === rule),
      level: severity,
      message: { text: literal([title, ...details].join('\n')) },
      locations: [
        { physicalLocation: { artifactLocation: { uri: uriOf(file) }, region: { startLine: line } } },
      ],
      partialFingerprints: { 'subject/v1': `${rule} ${subject}` },
    }),
  );
  const log: Log = {
    $schema: 'https://json.schemastore.org/sarif-2.1.0.json',
    version: '2.1.0',
    runs: [
      {
        tool: { driver: { name: 'swarmlab', version: release, rules } },
        invocations: [{ executionSuccessful: problems.every(({ rule }) => rule !== 'not-checked') }],
        results,
      },
    ],
  };
  return `${JSON.stringify(log, undefined, 2)}\n`;
}

/** In a message, `[text](target)` is a link and braces mark a placeholder. */
function literal(text: string): string {
  return text.replace(/\[([^\]]*)\](?=\()/g, '\\[$1\\]').replace(/[{}]/g, '$&$&');
}
