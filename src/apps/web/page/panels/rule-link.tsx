// A button with a rule ID, such as R-S26, that expands to the rule's text. The rules in docs/rules/ describe
// the simulated behaviour. They are bundled with the playground and loaded on demand, so they work offline.

import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { texts } from '../texts/texts.ts';

/** `?rules` maps the IDs of all pages' rules to their texts (see bundling/rule-texts.ts). */
const [loadRules] = Object.values(
  import.meta.glob<Readonly<Record<string, string>>>('../../../../../docs/rules/README.md', {
    query: '?rules',
    import: 'default',
  }),
);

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

/** The text of a rule. Undefined if the rule does not exist or the download fails. */
async function loadRule(reference: string): Promise<string | undefined> {
  const rules = await loadRules?.().catch(() => undefined);
  return rules?.[reference];
}
