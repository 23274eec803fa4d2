// Small checks for the tests. Few machines and few trials keep them quick.

import type { StackFile } from '../../../src/tools/project/load/stack-file.ts';
import { type CheckSettings, checkStack } from '../../../src/tools/stack-check/check.ts';
import { occurrences } from '../../../src/tools/stack-check/finding.ts';
import { fixStack } from '../../../src/tools/stack-check/remedies/check-with-fixes.ts';
import type { StackResult, TrialGroup } from '../../../src/tools/stack-check/result.ts';

/** The keys of a database that starts. */
export const postgres = 'image: postgres:16, environment: [POSTGRES_PASSWORD=x]';

export const fileOf = (text: string) => ({ stack: 'shop', path: 'shop.yml', text, env: new Map() });

/** On one machine, unless the settings say otherwise. */
export const check = (text: string, groups: readonly TrialGroup[] = [], settings: CheckSettings = {}) =>
  checkStack(fileOf(text), { managers: 1, workers: 0, groups: new Set(groups), ...settings });

/** `NAME SERVICE` for each service of each finding. */
export const found = ({ findings }: StackResult) =>
  occurrences(findings).map(({ name, service }) => `${name} ${service}`);

/** The same, with the severity in front. */
export const graded = ({ findings }: StackResult) =>
  occurrences(findings).map(({ severity, name, service }) => `${severity} ${name} ${service}`);

export const checkAndFix = async (stacks: StackFile | readonly StackFile[], settings: CheckSettings) =>
  fixStack(stacks, await checkStack(stacks, settings), settings);
