// Reads the Markdown of the manual. The words after the language of a code block say how it is tested (docs/dev/site.md).

export interface CodeBlock {
  readonly language: string;
  /** The words after the language. A word without `=` has the value `''`. */
  readonly marks: ReadonlyMap<string, string>;
  readonly code: string;
  /** The offsets in the page of the opening fence, of the code, and of the end of the closing fence. */
  readonly start: number;
  readonly codeStart: number;
  readonly end: number;
}

const fenced = /^(?<indent> *)(?<fence>`{3,})(?<info>[^`\n]*)\n(?<code>.*?)^\k<indent>\k<fence>$/dgms;

export function codeBlocks(page: string): CodeBlock[] {
  return [...page.matchAll(fenced)].map(({ 0: whole, groups, index, indices }) => {
    const [language = '', ...words] = (groups?.info ?? '').split(' ');
    const marks = words.map((word): [string, string] => {
      const [name = '', value = ''] = word.split('=');
      return [name, value];
    });
    return {
      language,
      marks: new Map(marks),
      code: groups?.code ?? '',
      start: index,
      codeStart: indices?.groups?.code?.[0] ?? index,
      end: index + whole.length,
    };
  });
}

/** Applies `change` to each stretch of the page that is not code. */
export function changeProse(page: string, change: (prose: string) => string): string {
  let changed = '';
  let at = 0;
  for (const { codeStart, end } of codeBlocks(page)) {
    changed += change(page.slice(at, codeStart)) + page.slice(codeStart, end);
    at = end;
  }
  return changed + change(page.slice(at));
}

/** Whether the block is a script that runs in a simulated swarm. */
export function isScript({ language, marks }: CodeBlock): boolean {
  return (language === 'sh' || language === 'bash') && !marks.has('fragment') && !marks.has('test');
}

/** Whether the block shows commands in a simulated swarm. Those of one page share a session. */
export function isSwarmSession({ language, marks }: CodeBlock): boolean {
  return language === 'console' && marks.has('swarm');
}

/** A command of a `console` block, and the output that is shown below it. */
export interface Exchange {
  readonly command: string;
  readonly output: string;
}

export function exchanges({ code }: CodeBlock): Exchange[] {
  return code
    .split(/^\$ /m)
    .slice(1)
    .map((text) => {
      const end = text.indexOf('\n');
      return { command: text.slice(0, end), output: text.slice(end + 1) };
    });
}

/** The anchor that GitHub derives from a heading. The site uses the same, so that one link works in both. */
export function anchorOf(heading: string): string {
  return heading
    .toLowerCase()
    .replace(/[^\p{L}\p{N}_ -]/gu, '')
    .replaceAll(' ', '-');
}

/** The headings of a page. As on GitHub, an anchor that an earlier heading has taken gets a number. */
export function headingsOf(prose: string): { level: number; text: string; anchor: string }[] {
  const uses = new Map<string, number>();
  return Array.from(prose.matchAll(/^(#+) (.*)$/gm), ([, marks = '', text = '']) => {
    const plain = anchorOf(text);
    const earlier = uses.get(plain) ?? 0;
    uses.set(plain, earlier + 1);
    return { level: marks.length, text, anchor: earlier === 0 ? plain : `${plain}-${earlier}` };
  });
}
