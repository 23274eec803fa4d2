// The managers' log: what each entry says, which manager has it, and how many managers are needed.

import type { JSX } from 'preact';
import type { LogCopy, ManagerPicture } from '../../../observe/view-model.ts';
import { majority } from '../../../raft/quorum.ts';
import { phone } from '../state/preferences.ts';
import { machines, swarm } from '../state/world.ts';
import { texts } from '../texts/texts.ts';

const copyClasses: Readonly<Record<LogCopy, string>> = {
  agreed: '',
  written: 'kept',
  absent: 'none',
  disk: '',
};

export function Log({ small }: { readonly small: boolean }): JSX.Element | null {
  const picture = swarm.value;
  if (picture === undefined || picture.managers.length === 0 || phone.value) return null;
  const t = texts.value;
  const wide = picture.leader === undefined && picture.managers.some(({ state }) => state === 'asks');
  const columns = small ? 5 : wide ? 3 : 6;
  const from = Math.max(0, picture.log.length - columns);
  const entries = picture.log.slice(from);
  return (
    <table class="log">
      <caption class={small ? 'unseen' : 'label'}>{t.oneLog}</caption>
      <thead>
        <tr>
          <th scope="col">
            <span class="unseen">{t.manager}</span>
          </th>
          {entries.map(({ index, text }) => (
            <th key={index} scope="col" title={text}>
              <b>{index}</b>
              <span class="entry">{inShort(text)}</span>
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {picture.managers.map(({ name, state, copies }) => (
          <tr key={name} class={state === 'off' ? 'off' : ''}>
            <th scope="row">{name}</th>
            {entries.map(({ index }, i) => (
              <td key={index}>
                <i class={copyClasses[copies[from + i] ?? 'absent']} />
              </td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}

/** `task web.1: running` as `web.1 running`, in the page's language. */
function inShort(text: string): string {
  const { logWords, taskStates } = texts.value;
  const [, name, word = ''] = /^(?:task )?(.+): (\S+)$/.exec(text) ?? [];
  const states: Readonly<Record<string, string>> = taskStates;
  return name === undefined ? (logWords[text] ?? text) : `${name} ${logWords[word] ?? states[word] ?? word}`;
}

/** A box for each manager, and a line after as many as are needed. */
export function Quorum(): JSX.Element | null {
  const managers = swarm.value?.managers ?? [];
  if (managers.length === 0) return null;
  const t = texts.value;
  const cut = new Set(machines.value.filter(({ truth }) => truth === 'cut').map(({ name }) => name));
  const isUp = ({ name, state }: ManagerPicture) => state !== 'off' && state !== 'locked' && !cut.has(name);
  const up = managers.filter(isUp).length;
  const needed = majority(managers.length);
  const lost = managers.some(({ name }) => cut.has(name));
  return (
    <span class="quorum">
      <span class="pips" aria-hidden="true">
        {managers.map(({ name }, i) => (
          <i key={name} class={`${i < up ? '' : 'down'} ${i === needed - 1 ? 'need' : ''}`} />
        ))}
      </span>
      <span>
        <b class={up < needed ? 'alarm' : ''}>
          {lost ? t.hearEachOther(up, managers.length) : t.up(up, managers.length)}
        </b>
        {`${t.comma}${t.needed(needed)}`}
        {up < needed && `${t.stop}${t.nothingCanChange}`}
        {up === needed && up < managers.length && `${t.stop}${t.noOtherMayFail}`}
      </span>
    </span>
  );
}

/** One sentence about what is worth seeing here now. */
export function LogNote(): JSX.Element | null {
  const picture = swarm.value;
  const t = texts.value;
  if (picture === undefined) return null;
  const { managers, log } = picture;
  const cut = machines.value.find(({ truth, role }) => truth === 'cut' && role === 'manager');
  const off = managers.find(({ state }) => state === 'off');
  const last = log.at(-1);
  const lags = managers.find(({ copies, state }) => copies.at(-1) === 'absent' && state !== 'off');
  const have = managers.filter(({ copies }) => copies.at(-1) !== 'absent').length;
  const note =
    managers.length === 1
      ? t.noteOne
      : cut !== undefined
        ? t.noteCut(cut.name)
        : managers.some(({ state }) => state === 'asks')
          ? t.noteVotes
          : lags !== undefined && last !== undefined
            ? t.noteLags(lags.name, last.index, have, managers.length)
            : off !== undefined
              ? t.noteDisk(off.name)
              : t.noteClocks;
  return <p class="log-foot note">{note}</p>;
}
