// Re-indents JSON by four spaces per level. Key order, numbers and strings stay exactly as written.

/** @param json valid JSON */
export function indentJson(json: string): string {
  const tokens = tokensOf(json);
  let output = '';
  let depth = 0;
  const newline = (): string => `\n${'    '.repeat(depth)}`;
  tokens.forEach((token, index) => {
    const before = tokens[index - 1];
    if (token === '}' || token === ']') {
      depth--;
      output += before === '{' || before === '[' ? token : newline() + token;
      return;
    }
    if (before === '{' || before === '[') output += newline();
    if (token === ':') output += ': ';
    else if (token === ',') output += `,${newline()}`;
    else output += token;
    if (token === '{' || token === '[') depth++;
  });
  return output;
}

/** Removes all whitespace between JSON tokens. */
export function compactJson(json: string): string {
  return tokensOf(json).join('');
}

/** Splits JSON into tokens, dropping whitespace. */
export function tokensOf(json: string): readonly string[] {
  return json.match(/"(?:[^"\\]|\\.)*"|[[\]{},:]|[^\s[\]{},:"]+/gs) ?? [];
}
