// A button with a rule ID, such as R-S26, that expands to the rule's text. The rules in docs/rules/ describe
// the simulated behaviour. They are bundled with the playground and loaded on demand, so they work offline.

import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { pageOf } from '../../../../lab/explain/rule-page.ts';
import { texts } from '../texts/texts.ts';

const repository = '../../../../../';
/** A loader for each rule page. `?rules` maps its rule IDs to their texts (see bundling/rule-texts.ts). */
const pages = import.meta.glob<Readonly<Record<string, string>>>('../../../../../docs/rules/[a-z]*.md', {
  query: '?rules',
  import: 'default',
});

export function RuleLink({ reference }: { readonly reference: string }): JSX.Element {
  const [text, setText] = useState<string>();
  const toggle = async (): Promise<void> =>
    setText(text === undefined ? ((await loadRule(reference)) ?? texts.value.ruleUnavailable) : undefined);
  return (
    <>
      <button type="button" class="die" aria-expanded={text !== undefined} onClick={toggle}>
        {reference}
      </button>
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

/** The text of a rule. Undefined if the rule does not exist or its page cannot be loaded. */
async function loadRule(reference: string): Promise<string | undefined> {
  const [path] = pageOf(reference).split('#');
  const rules = await pages[`${repository}${path}`]?.().catch(() => undefined);
  return rules?.[reference];
}
