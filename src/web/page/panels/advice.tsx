// What a visitor can do about something, as the engine advises it. A click types the line that stands in it.

import type { JSX } from 'preact';
import { useContext } from 'preact/hooks';
import { BranchBeside } from '../state/explanation.ts';
import { Told } from '../texts/engine-text.tsx';
import type { Texts } from '../texts/texts.ts';
import { texts } from '../texts/texts.ts';
import type { Deed } from './actions.ts';
import { DeedButton } from './menu.tsx';

export function Advice({ text }: { readonly text: string }): JSX.Element {
  const t = texts.value;
  // Lines go to the branch that is shown.
  const isThere = useContext(BranchBeside) !== undefined;
  return (
    <div class="stack tight">
      <h3 class="label">{t.youCan}</h3>
      {text.split(/(?<=\.) (?=[A-Z])/).map((sentence) => {
        const deed = isThere ? undefined : deedOf(sentence, t.told);
        return deed === undefined ? (
          <p key={sentence} class="soft">
            <Told words={sentence} />
          </p>
        ) : (
          <DeedButton key={sentence} deed={deed} />
        );
      })}
    </div>
  );
}

/** A line that is whole, and the machine at which it must be typed. In some the visitor has to fill something in. */
const typed = /\b((?:docker|lab) .+?(?<! [A-Z]+| --update-monitor))(?: on (\S+))?(?:, or .+)?\.$/;

/** `Label it with docker node update …` as words and a line. */
export function deedOf(sentence: string, told: Texts['told']): Deed | undefined {
  const [, line, at] = typed.exec(sentence) ?? [];
  if (line === undefined) return undefined;
  const [before = '', after = ''] = (told('text', sentence) ?? sentence).split(line);
  const more = /^[,，]/.test(after) ? after.replace(/[.。]$/, '') : '';
  const what = `${before.replace(/(?:,? (?:with|use)|[:：])?\s*$/, '')}${more}`;
  return { what, line, ...(at !== undefined && { at }) };
}
