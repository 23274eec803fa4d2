// Starts each statement of a block on a new line. The minifier puts a chunk of megabytes on one line, and Node.js
// prints the whole line of an uncaught error.

import { type Plugin, parseSync, Visitor } from 'vite';

function withLineBreaks(fileName: string, code: string): string {
  const starts = [0];
  const addStarts = ({ body }: { readonly body: readonly { readonly start: number }[] }): void => {
    for (const { start } of body) starts.push(start);
  };
  new Visitor({ Program: addStarts, BlockStatement: addStarts }).visit(parseSync(fileName, code).program);
  return starts
    .sort((a, b) => a - b)
    .map((start, i) => code.slice(start, starts[i + 1]))
    .join('\n');
}

export const shortLines: Plugin = {
  name: 'short-lines',
  // The minifier runs after `renderChunk`.
  generateBundle(_, bundle) {
    for (const file of Object.values(bundle))
      if (file.type === 'chunk') file.code = withLineBreaks(file.fileName, file.code);
  },
};
