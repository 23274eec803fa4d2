// Two branches at the same moment, side by side. Machines that differ are highlighted.

import type { JSX } from 'preact';
import { plain } from '../../../../lab/base/sentence.ts';
import {
  type MachineViewModel,
  swarmsOf,
  totalTasks,
  type ViewModel,
} from '../../../../lab/observe/view-model/view-model.ts';
import type { ComparisonRow, Marks } from '../../protocol.ts';
import { Machine } from '../diagram/machines.tsx';
import { Pending } from '../diagram/pending.tsx';
import { Requests } from '../diagram/requests.tsx';
import { other as compared, comparison, reasons } from '../state/comparison.ts';
import { BranchBeside } from '../state/explanation.ts';
import { language } from '../state/preferences.ts';
import { typeLine } from '../state/typing.ts';
import { beside, branches, machines, marks, now, shown, swarm } from '../state/world.ts';
import { texts } from '../texts/texts.ts';
import { notableEvents } from '../timeline/notable-events.ts';
import { ExplanationView } from './why.tsx';

const letters = ['A', 'B'] as const;
type Letter = (typeof letters)[number];

function Disc({ letter }: { readonly letter: Letter }): JSX.Element {
  return <span class={`ab ${letter === 'B' ? 'b' : ''}`}>{letter}</span>;
}

/** The current comparison, if there is one. */
function result() {
  const found = comparison.value;
  return found === undefined || 'refused' in found ? undefined : found;
}

export function CompareHeadline(): JSX.Element | null {
  const t = texts.value;
  const [a, b] = [swarm.value, beside.value?.picture];
  if (a === undefined || b === undefined) return null;
  const missing = [totalTasks(a), totalTasks(b)].map(({ running, wanted }) => wanted - running);
  const [ofA = 0, ofB = 0] = missing.map((each) => Math.max(0, each));
  const head =
    ofA === 0 && ofB === 0
      ? t.bothWhole
      : ofA === 0
        ? t.oneWhole('A', 'B', ofB)
        : ofB === 0
          ? t.oneWhole('B', 'A', ofA)
          : t.neitherWhole;
  const parted = result()?.parted;
  return (
    <div class="headline" role="status">
      <h1>{head}</h1>
      {parted !== undefined && <p>{t.afterParting(now.value - parted)}</p>}
    </div>
  );
}

export function ComparedBranches(): JSX.Element | null {
  const other = beside.value;
  const picture = swarm.value;
  if (other === undefined || picture === undefined) return null;
  const here: ViewModel = { ...picture, machines: machines.value };
  return (
    <div class="compare">
      <Future letter="A" picture={here} other={other.picture} told={marks.value} />
      <Requests picture='[data-future="A"]' />
      <BranchBeside.Provider value={compared.value}>
        <Future letter="B" picture={other.picture} other={here} told={other.marks} />
        <Requests of="beside" picture='[data-future="B"]' />
      </BranchBeside.Provider>
    </div>
  );
}

interface FutureProps {
  readonly letter: Letter;
  readonly picture: ViewModel;
  readonly other: ViewModel;
  readonly told: Marks;
}

function Future({ letter, picture, other, told }: FutureProps): JSX.Element {
  const t = texts.value;
  const services = new Map(
    swarmsOf(picture).flatMap((each) => each.services.map((service) => [service.id, service])),
  );
  const others = new Map(other.machines.map((machine) => [machine.name, machine]));
  const found = result();
  // A branch without a command of its own has continued unchanged.
  const isOwn = found?.lines[letters.indexOf(letter)] !== undefined;
  const first = isOwn ? notableEvents(told.timelineEvents).find(({ at }) => at >= found.parted) : undefined;
  const branch = branches.value.find(({ id }) => id === (letter === 'A' ? shown.value : compared.value));
  const goesOn = branch?.parted === undefined ? t.wentOn : branch.name;
  // A what-if branch is named after its question.
  const isAnswer = branch?.parted !== undefined && branch.line === undefined;
  const { running, wanted } = totalTasks(picture);
  const row = found?.rows.find((each) => each.what === 'moved');
  const moved = new Set(row?.what === 'moved' ? (letter === 'A' ? row.a : row.b) : []);
  return (
    <section class="future" aria-label={letter} data-future={letter}>
      <header>
        <Disc letter={letter} />
        <h2>
          {first === undefined || isAnswer ? goesOn : plain(t.timelineEvent(first)).replace(/[.。]$/, '')}
        </h2>
        <p>{t.tasksRun(running, wanted)}</p>
      </header>
      <Pending swarm={picture} />
      <div class="nodes">
        {picture.machines.map((machine) => (
          <Machine
            key={machine.name}
            machine={machine}
            services={services}
            same={isSame(machine, others.get(machine.name))}
            fresh={
              new Set(
                machine.tasks
                  .filter(({ name, wanted: want }) => want === 'run' && moved.has(name))
                  .map(({ id }) => id),
              )
            }
          />
        ))}
      </div>
    </section>
  );
}

function isSame(a: MachineViewModel, b: MachineViewModel | undefined): boolean {
  const essence = (machine: MachineViewModel) =>
    JSON.stringify([
      machine.truth,
      machine.belief,
      machine.leads,
      machine.availability,
      machine.tasks.map(({ name, wanted, state }) => [name, wanted, state]),
    ]);
  return b !== undefined && essence(a) === essence(b);
}

/** The comparison as a table, in the side panel. */
export function ComparisonPanel(): JSX.Element {
  const t = texts.value;
  const found = comparison.value;
  if (found === undefined) return <p class="soft">{t.thinking}</p>;
  if ('refused' in found) return <p class="soft">{t.refusal(found.refused)}</p>;
  const differ = found.rows.filter(({ same }) => !same);
  const same = found.rows.filter((row) => row.same);
  return (
    <>
      <div class="stack">
        <h2>{found.lines.some(Boolean) ? t.theyParted(found.parted) : t.beganDifferently}</h2>
        <div class="stack tight">
          {letters.map((letter, i) => {
            const line = found.lines[i];
            return line === undefined ? null : (
              <div key={letter} class="row">
                <Disc letter={letter} />
                <button type="button" class="line" onClick={() => typeLine(line)}>
                  {line}
                </button>
              </div>
            );
          })}
        </div>
      </div>
      <table class="diff">
        <thead>
          <tr>
            <th scope="col">
              <span class="unseen">{t.what}</span>
            </th>
            {letters.map((letter) => (
              <th key={letter} scope="col">
                <Disc letter={letter} />
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {differ.map((row) => (
            <Row key={row.what} row={row} />
          ))}
        </tbody>
      </table>
      {same.length > 0 && (
        <p class="soft">
          {t.sameInBoth}: {same.map((row) => `${t.rows[row.what]} (${cellsOf(row)[0].text})`).join(t.comma)}
        </p>
      )}
      {reasons.value.length > 0 && (
        <div class="stack">
          <h3 class="label">{t.whyTheyDiffer}</h3>
          {reasons.value.map(({ branch, explanation }) => (
            <BranchBeside.Provider key={`${branch} ${explanation.en.subject}`} value={branch}>
              <details>
                <summary>
                  <Disc letter={branch === undefined ? 'A' : 'B'} />
                  <span>{explanation[language.value].line}</span>
                </summary>
                <ExplanationView explanation={explanation} isHeaded={false} />
              </details>
            </BranchBeside.Provider>
          ))}
        </div>
      )}
    </>
  );
}

interface Cell {
  readonly text: string;
  readonly bad: boolean;
}

function cellsOf(row: ComparisonRow): readonly [a: Cell, b: Cell] {
  const t = texts.value;
  const both = <T,>(
    { a, b }: { readonly a: T; readonly b: T },
    text: (value: T) => string,
    bad: (value: T) => boolean = () => false,
  ): readonly [Cell, Cell] => [
    { text: text(a), bad: bad(a) },
    { text: text(b), bad: bad(b) },
  ];
  switch (row.what) {
    case 'tasks':
      return both(
        row,
        ([running, wanted]) => t.of(running, wanted),
        ([running, wanted]) => running < wanted,
      );
    case 'managers':
      return both(
        row,
        ([up, all]) => t.of(up, all),
        ([up, all]) => up * 2 <= all,
      );
    case 'requests':
      return both(
        row,
        ([lost, sent]) => t.of(lost, sent),
        ([lost]) => lost > 0,
      );
    case 'leader':
      return both(
        row,
        (led) => (led === undefined ? t.nobody : t.led(led.machine, led.term)),
        (led) => led === undefined,
      );
    case 'leaderless':
      return both(row, (time) => (time === 0 ? t.never : t.lasting(time)));
    case 'noticed':
      return both(
        row,
        (time) => (typeof time === 'number' ? t.after(time) : t.noticed[time]),
        (time) => time === 'not yet',
      );
    case 'moved':
      return both(row, (names) => (names.length === 0 ? t.none : names.join(t.comma)));
  }
}

function Row({ row }: { readonly row: ComparisonRow }): JSX.Element {
  const cells = cellsOf(row);
  return (
    <tr>
      <th scope="row">{texts.value.rows[row.what]}</th>
      {letters.map((letter, i) => (
        <td key={letter} class={cells[i]?.bad === true ? 'alarm' : ''}>
          {cells[i]?.text}
        </td>
      ))}
    </tr>
  );
}
