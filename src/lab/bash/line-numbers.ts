// The parser does not count a line break in `$'...'`, nor one after a backslash in a command substitution.
// So each statement is looked up in the text, from the line at which the parser has it.

import type { ScriptNode, StatementNode } from 'just-bash';

/** @param source the text that was parsed */
export function correctLines(script: ScriptNode, source: string): void {
  if (!/\\\n|\$'[^']*\n/.test(source)) return;
  const lines = source.split('\n');
  let missed = 0;
  const visit = (node: object): void => {
    // In a word, the parser counts from the start of the substitution.
    if ('parts' in node) return;
    const line = isStatement(node) ? node.pipelines[0]?.commands[0]?.line : undefined;
    if (isStatement(node) && line !== undefined) {
      const [start = ''] = node.sourceText?.split('\n') ?? [];
      missed += Math.max(
        0,
        lines.slice(line - 1 + missed).findIndex((text) => text.includes(start)),
      );
    }
    if ('line' in node && typeof node.line === 'number') node.line += missed;
    for (const value of Object.values(node)) if (typeof value === 'object' && value !== null) visit(value);
  };
  visit(script);
}

function isStatement(node: object): node is StatementNode {
  return 'type' in node && node.type === 'Statement';
}
