// Shows two branches (alternative runs) side by side, at the same moment. Machines that differ are highlighted.

import type { JSX } from 'preact';
import { useContext } from 'preact/hooks';
import { plain } from '../../../../lab/base/sentence.ts';
import {
  type MachineViewModel,
  maxDetailedMachines,
  type ServiceViewModel,
  totalTasks,
  type ViewModel,
} from '../../../../lab/observe/view-model/view-model.ts';
import type { Comparison, ComparisonRow, Marks } from '../../protocol.ts';
import { Machine } from '../diagram/machines.tsx';
import { Pending } from '../diagram/pending.tsx';
import { Requests } from '../diagram/requests.tsx';
import { maxPlates } from '../diagram/subject/scene.tsx';
import { servicesOf } from '../diagram/swarms.ts';
import { Plates } from '../diagram/tiles.tsx';
import { pictureOf } from '../state/comparison.ts';
import { BranchBeside, explain } from '../state/explanation.ts';
import { language } from '../state/preferences.ts';
import { seek } from '../state/seek.ts';
import { useExplanation } from '../state/use-explanation.ts';
import { beside, branches, marks, now, shown } from '../state/world.ts';
import { texts } from '../texts/texts.ts';
import { moment } from '../timeline/format-time.ts';
import { onlyEffectOf } from '../timeline/line-effects.ts';
import { comparisonHeadline, ownCause } from './compare-text.ts';
import { ExplanationView } from './why.tsx';

const letters = ['A', 'B'] as const;
type Letter = (typeof letters)[number];

function Disc({ letter }: { readonly letter: Letter }): JSX.Element {
  return <span class={`ab ${letter === 'B' ? 'b' : ''}`}>{letter}</span>;
}

export function CompareHeadline(): JSX.Element | null {
  const t = texts.value;
  const b = beside.value;
  if (b === undefined) return null;
  const since = now.value - b.comparison.parted;
  const distance = since < 0 ? t.beforeParting(-since) : t.afterParting(since);
  return (
    <div class="headline" role="status">
      <h1>{comparisonHeadline(b.comparison.rows, t)}</h1>
      <p>{b.picture.now < now.value ? t.catchesUp(b.picture.now) : distance}</p>
    </div>
  );
}

export function ComparedBranches(): JSX.Element | null {
  const [here, other] = [pictureOf(false), beside.value];
  if (other === undefined || here === undefined) return null;
  const { branch, comparison, picture } = other;
  const hasPaths = here.machines.length <= maxPlates;
  return (
    <div class="compare">
      <BranchColumn
        letter="A"
        id={shown.value}
        picture={here}
        other={picture}
        branchMarks={marks.value}
        comparison={comparison}
      />
      {hasPaths && <Requests picture='[data-future="A"]' />}
      <BranchBeside.Provider value={branch}>
        <BranchColumn
          letter="B"
          id={branch}
          picture={picture}
          other={here}
          branchMarks={other.marks}
          comparison={comparison}
        />
        {hasPaths && <Requests of="beside" picture='[data-future="B"]' />}
      </BranchBeside.Provider>
    </div>
  );
}

interface BranchColumnProps {
  readonly letter: Letter;
  /** The ID of the branch. */
  readonly id: number;
  readonly picture: ViewModel;
  readonly other: ViewModel;
  readonly branchMarks: Marks;
  readonly comparison: Comparison;
}

function BranchColumn({
  letter,
  id,
  picture,
  other,
  branchMarks: { timelineEvents },
  comparison,
}: BranchColumnProps): JSX.Element {
  const t = texts.value;
  // A branch without a command of its own has continued unchanged.
  const own = comparison.lines[letters.indexOf(letter)];
  const effect = own && onlyEffectOf(timelineEvents, own, now.value);
  const branch = branches.value[id];
  const [typed = t.wentOn] = own !== undefined && own.at <= now.value ? own.text.split('\n') : [];
  const name = branch?.parted === undefined ? typed : branch.name;
  // A what-if branch is named after its question.
  const isAnswer = branch?.parted !== undefined && branch.line === undefined;
  const title =
    effect === undefined || isAnswer ? name : plain(t.timelineEvent(effect)).replace(/[.。]$/, '');
  const { running, wanted } = totalTasks(picture);
  const row = comparison.rows.find((each) => each.what === 'moved');
  const moved = new Set(row?.what === 'moved' ? (letter === 'A' ? row.a : row.b) : []);
  return (
    <section class="future" aria-label={letter} data-future={letter}>
      <header>
        <Disc letter={letter} />
        <h2 title={title}>{title}</h2>
        <p>{t.tasksRun(running, wanted)}</p>
      </header>
      <Pending swarm={picture} />
      <Machines picture={picture} other={other} moved={moved} />
    </section>
  );
}

interface MachinesProps extends Pick<BranchColumnProps, 'picture' | 'other'> {
  /** The names of the tasks that have moved. */
  readonly moved: ReadonlySet<string>;
}

function Machines({ picture, other, moved }: MachinesProps): JSX.Element {
  const { machines } = picture;
  const others = new Map(other.machines.map((machine) => [machine.name, cardKey(machine)]));
  const isSame = (machine: MachineViewModel): boolean => cardKey(machine) === others.get(machine.name);
  const count = Math.max(machines.length, other.machines.length);
  if (count > maxDetailedMachines) {
    const drawn = count > maxPlates ? machines.filter((each) => !isSame(each)).slice(0, maxPlates) : machines;
    return (
      <>
        <Plates machines={drawn} isSame={isSame} />
        {drawn.length < machines.length && (
          <p class="soft">{texts.value.otherMachines(machines.length - drawn.length)}</p>
        )}
      </>
    );
  }
  const services = new Map(servicesOf(picture).map((each) => [each.id, withOtherImage(each, other)]));
  return (
    <div class="nodes">
      {machines.map((machine) => (
        <Machine
          key={machine.name}
          machine={machine}
          services={services}
          same={isSame(machine)}
          fresh={
            new Set(
              machine.tasks
                .filter(({ name, wanted }) => wanted === 'run' && moved.has(name))
                .map(({ id }) => id),
            )
          }
        />
      ))}
    </div>
  );
}

/** Sets `formerImage` if the other branch has another image, so that the service's cards show their versions. */
function withOtherImage(service: ServiceViewModel, other: ViewModel): ServiceViewModel {
  const { image = service.image } = servicesOf(other).find(({ name }) => name === service.name) ?? {};
  return image === service.image ? service : { ...service, formerImage: image };
}

/** A key for what a machine's card shows, apart from IDs and times. */
function cardKey({
  truth,
  belief,
  role,
  leads,
  availability,
  labels,
  tasks,
  volumes,
}: MachineViewModel): string {
  const ofTasks = tasks.map(({ name, wanted, state, image, digest }) => [name, wanted, state, image, digest]);
  const ofVolumes = volumes?.map(({ hasData, role }) => [hasData, role]);
  return JSON.stringify([truth, belief, role, leads, availability, labels, ofTasks, ofVolumes]);
}

/** The comparison as a table, in the side panel. */
export function ComparisonPanel(): JSX.Element | null {
  const t = texts.value;
  if (beside.value === undefined) return null;
  const { branch, comparison } = beside.value;
  const [ofA, ofB] = comparison.subjects;
  const differ = comparison.rows.filter(({ same }) => !same);
  const same = comparison.rows.filter((row) => row.same);
  return (
    <>
      <div class="stack">
        <h2>{comparison.lines.some(Boolean) ? t.theyParted(comparison.parted) : t.beganDifferently}</h2>
        <div class="stack tight">
          {letters.map((letter, i) => {
            const line = comparison.lines[i];
            return line === undefined ? null : (
              <div key={letter} class="row">
                <Disc letter={letter} />
                <button type="button" class="line" onClick={() => seek(line.at)}>
                  {line.text}
                </button>
                {line.at > comparison.parted && <time class="soft">{moment(line.at, 1)}</time>}
              </div>
            );
          })}
        </div>
      </div>
      <table class="diff" hidden={differ.length === 0}>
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
      {(ofA ?? ofB) !== undefined && (
        <div class="stack">
          <h3 class="label">{t.whyTheyDiffer}</h3>
          {ofA !== undefined && <Reason name={ofA} parted={comparison.parted} />}
          <BranchBeside.Provider value={branch}>
            {ofB !== undefined && <Reason name={ofB} parted={comparison.parted} />}
          </BranchBeside.Provider>
        </div>
      )}
    </>
  );
}

/** The explanation of a subject that differs. A click on one of its causes continues in the Why panel. */
function Reason({ name, parted }: { readonly name: string; readonly parted: number }): JSX.Element | null {
  const t = texts.value;
  const branch = useContext(BranchBeside);
  const dated = useExplanation(name, branch ?? shown.value);
  if (dated === undefined) return <p class="soft">{t.thinking}</p>;
  const { at, answer } = dated;
  if ('refused' in answer) return null;
  const explanation = answer[language.value];
  const subject = { name, ...(branch !== undefined && { branch }) };
  const goTo = (cause: number): void => {
    explain({ ...subject, at });
    seek(cause);
  };
  return (
    <details>
      <summary>
        <Disc letter={branch === undefined ? 'A' : 'B'} />
        <span>
          {ownCause(explanation, parted)} {explanation.line}{' '}
          {at !== now.value && <span class="soft as-of">{t.asOf(at)}</span>}
        </span>
      </summary>
      <ExplanationView subject={subject} explanation={answer} onCause={goTo} isHeaded={false} />
    </details>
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
  const namesText = (names: readonly string[]): string => (names.length === 0 ? t.none : names.join(t.comma));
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
    case 'data':
      return both(row, namesText, (slots) => slots.length > 0);
    case 'images':
    case 'moved':
      return both(row, namesText);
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
