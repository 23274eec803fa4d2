// What an edited stack file does not say: the commands and conditions that belong to its fixes.

import { inEnglish } from '../catalogue/message.ts';
import type { ResultWithFixes } from '../remedies/fixed-result.ts';
import { namesStack } from './finding-rows.ts';

/** Lines of bash, to be printed with `--diff` and `--fixed`. Empty if the edits are all that there is to do. */
export function stepsBesideEdits({ findings, stack, isNameGuessed }: ResultWithFixes): readonly string[] {
  const fixes = findings.flatMap(({ fix }) => fix ?? []);
  const commands = new Set(fixes.flatMap(({ commands }) => commands));
  const tradeOffs = new Set(fixes.flatMap(({ tradeOffMessages = [] }) => tradeOffMessages.map(inEnglish)));
  const lines: string[] = [];
  if (tradeOffs.size > 0)
    lines.push('# With these fixes:', ...[...tradeOffs].map((tradeOff) => `# - ${tradeOff}`));
  const isNamed = isNameGuessed && fixes.some(({ changes }) => namesStack(changes, stack));
  if (commands.size === 0)
    return isNamed ? [...lines, `# The stack's name is assumed to be ${stack}.`] : lines;
  const name = isNameGuessed ? ` (the stack's name is assumed to be ${stack})` : '';
  return [...lines, `# Before you deploy them, run on a manager${name}:`, ...commands];
}
