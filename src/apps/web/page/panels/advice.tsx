// The fixes that an explanation suggests. Clicking one types its command.

import type { JSX } from 'preact';
import { useContext } from 'preact/hooks';
import type { Suggestion } from '../../../../lab/explain/explanation.ts';
import { BranchBeside } from '../state/explanation.ts';
import { texts } from '../texts/texts.ts';
import { ActionButton } from './menu.tsx';

export function Advice({ suggestions }: { readonly suggestions: readonly Suggestion[] }): JSX.Element {
  // Commands run in the current branch, so fixes for the comparison branch cannot be clicked.
  const isComparison = useContext(BranchBeside) !== undefined;
  return (
    <div class="stack tight">
      <h3 class="label">{texts.value.youCan}</h3>
      {suggestions.map(({ text, command, host }) =>
        command === undefined || isComparison ? (
          <p key={text} class="soft">
            {text} {command !== undefined && <code>{command}</code>}
          </p>
        ) : (
          <ActionButton
            key={text}
            action={{ what: text, line: command, ...(host !== undefined && { at: host }) }}
          />
        ),
      )}
    </div>
  );
}
