// Text for a screen, with words that stay whole at its edge.

// biome-ignore lint/suspicious/noControlCharactersInRegex: colours are control characters
const colours = /\u001b\[[\d;]*m/g;
/** Where the next row of a line begins, at most: what is left must be worth reading. */
const mostIndent = 40;

/**
 * Breaks lines at spaces. What a line goes on with stands below its last column: below the text in `  crash   Cut the power`, and below the
 * sentence in a line of the story.
 */
export function wrapped(text: string, columns: number): string {
  return text
    .split('\n')
    .map((line) => (widthOf(line) <= columns ? line : wrappedLine(line, columns)))
    .join('\n');
}

function wrappedLine(line: string, columns: number): string {
  const indent = ' '.repeat(indentOf(line.replace(colours, ''), columns));
  const rows: string[] = [];
  let row = '';
  for (const word of line.match(/\s*\S+/g) ?? []) {
    if (row !== '' && widthOf(row + word) > columns && widthOf(row) > indent.length) {
      rows.push(row);
      row = indent + word.trimStart();
    } else row += word;
  }
  return [...rows, row].join('\n');
}

function indentOf(line: string, columns: number): number {
  const most = Math.min(mostIndent, columns / 2);
  const [beginning = ''] = /^.*\s{2,}(?=\S)/.exec(line.slice(0, most + 1)) ?? /^\s*/.exec(line) ?? [];
  return beginning.length;
}

/** Letters as wide as two are rare in what the lab says: its names come from command lines. */
function widthOf(text: string): number {
  return [...text.replace(colours, '')].length;
}
