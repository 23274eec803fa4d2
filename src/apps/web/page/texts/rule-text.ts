// Extracts one rule from a page in docs/rules/.

/** The text of a rule on one line, without its source references; undefined if the page has no such rule. */
export function ruleText(markdown: string, reference: string): string | undefined {
  const [, rest] = markdown.split(`</a>**${reference}**`);
  return rest
    ?.split(/<br>|\n(?=\S)/)[0]
    ?.replace(/\[([^\]]+)\]\([^)]+\)/g, '$1')
    .replace(/(^|\s)\*{1,2}([^*]+)\*{1,2}/g, '$1$2')
    .replace(/\s+/g, ' ')
    .trim();
}
