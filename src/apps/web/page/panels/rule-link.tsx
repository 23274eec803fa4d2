// A rule number as a link. The rule pages are bundled with the playground and loaded on demand, so the links
// work without internet access.

import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { pageOf } from '../../../../lab/explain/rule-page.ts';
import { ruleText } from '../texts/rule-text.ts';
import { texts } from '../texts/texts.ts';

const repository = '../../../../../';
const pageUrls = import.meta.glob<string>('../../../../../docs/rules/*.md', {
  query: '?url&no-inline',
  import: 'default',
  eager: true,
});

/** A click shows the rule in place. Opening the link in a new tab gives the rule's whole page. */
export function RuleLink({ reference }: { readonly reference: string }): JSX.Element {
  const [text, setText] = useState<string>();
  const [path, anchor] = pageOf(reference).split('#');
  const url = pageUrls[`${repository}${path}`] ?? '';
  const toggle = async (event: MouseEvent): Promise<void> => {
    if (event.ctrlKey || event.metaKey || event.shiftKey) return;
    event.preventDefault();
    setText(
      text === undefined ? ((await loadRule(url, reference)) ?? texts.value.ruleUnavailable) : undefined,
    );
  };
  return (
    <>
      <a class="die" href={`${url}#${anchor}`} aria-expanded={text !== undefined} onClick={toggle}>
        {reference}
      </a>
      {text !== undefined && (
        <span class="rule-text" lang="en">
          {text
            .split(/(`[^`]+`|\bR-[A-Z]\d+\b)/)
            .map((part, i) =>
              i % 2 === 0 ? (
                part
              ) : part.startsWith('`') ? (
                <code key={i}>{part.slice(1, -1)}</code>
              ) : (
                <RuleLink key={i} reference={part} />
              ),
            )}
        </span>
      )}
    </>
  );
}

/** Returns undefined if the page cannot be loaded. */
async function loadRule(url: string, reference: string): Promise<string | undefined> {
  try {
    return ruleText(await (await fetch(url)).text(), reference);
  } catch {
    return undefined;
  }
}
