// The Raft logs of one swarm's managers, side by side.

import type { JSX } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { plain } from '../../../../lab/base/sentence.ts';
import type {
  EntrySummary,
  LogCopy,
  ManagerState,
  ManagerViewModel,
  SwarmView,
} from '../../../../lab/observe/view-model/view-model.ts';
import { Term } from '../panels/term.tsx';
import { machines, marks, now } from '../state/world.ts';
import { texts } from '../texts/texts.ts';
import { second } from '../timeline/format-time.ts';
import { type Discard, recentDiscard } from './headline.ts';

interface SwarmProps {
  readonly swarm: SwarmView;
}

export function isCrossedOut(state: ManagerState): boolean {
  return state === 'off' || state === 'stopped' || state === 'left';
}

/** How long the place of discarded entries stays highlighted, in virtual time. */
const discardShown = 60 * second;

function discardIn({ managers }: SwarmView): Discard | undefined {
  const discard = recentDiscard(marks.value.timelineEvents, now.value, discardShown);
  return managers.some(({ name }) => name === discard?.machine) ? discard : undefined;
}

type Conflict = Extract<LogCopy, { readonly state: 'conflict' }> & {
  readonly machine: string;
  readonly index: number;
};

/** The first entry that conflicts, with its manager. */
function conflictIn({ managers, log }: SwarmView): Conflict | undefined {
  for (const [i, { index }] of log.entries()) {
    for (const { name, copies } of managers) {
      const copy = copies[i];
      if (copy?.state === 'conflict') return { machine: name, index, ...copy };
    }
  }
  return undefined;
}

interface LogProps extends SwarmProps {
  /** Adds the leader's match and next index of each follower. */
  readonly showsProgress?: boolean;
  /** The index of the entry to highlight. If it is set, the legend lists only the states that are drawn. */
  readonly marked?: number;
}

export function Log({ swarm, showsProgress = false, marked }: LogProps): JSX.Element {
  const t = texts.value;
  const { log, managers } = swarm;
  const discard = discardIn(swarm);
  const focus = conflictIn(swarm)?.index ?? discard?.first ?? log.at(-1)?.index;
  const terms = [
    ...new Set(managers.flatMap(({ copies }) => copies.flatMap((copy) => ('term' in copy ? copy.term : [])))),
  ].sort((a, b) => a - b);
  const legend = (['committed', 'unconfirmed', 'uncommitted', 'conflict', 'absent'] as const).filter(
    (state) =>
      marked === undefined || managers.some(({ copies }) => copies.some((copy) => copy.state === state)),
  );
  const box = useRef<HTMLElement>(null);
  useLayoutEffect(() => {
    const element = box.current;
    const column = element?.querySelector<HTMLElement>('.in-focus');
    if (!element || !column) return undefined;
    const scroll = () => {
      // The user may be reading older entries.
      if (element.matches(':hover, :focus-visible')) return;
      element.scrollLeft = column.offsetLeft + 2 * column.offsetWidth - element.clientWidth;
    };
    const sizes = new ResizeObserver(scroll);
    sizes.observe(element);
    scroll();
    return () => sizes.disconnect();
  }, [focus, log.length, log[0]?.index]);
  return (
    <div class="logs">
      <h2 class="label">
        <Term of="log">{t.logs}</Term>
      </h2>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard scrolls it */}
      <section ref={box} class="log-box" tabIndex={0} aria-label={t.logsOf(managers.map(({ name }) => name))}>
        <table class="log">
          <thead>
            <tr>
              <th scope="col" class="owner">
                <span class="unseen">{t.manager}</span>
                <span class="figures">
                  {showsProgress && <span title={t.progressMore}>{t.progress}</span>}
                  <span title={t.commitMore}>{t.commit}</span>
                </span>
              </th>
              {log.map(({ index, command, ...summary }, i) => (
                <th
                  key={index}
                  scope="col"
                  class={`${index === focus ? 'in-focus' : ''} ${index === marked ? 'marked' : ''} ${(log[i - 1]?.index ?? index) < index - 1 ? 'gap' : ''}`}
                  title={command ?? summary.text}
                >
                  <b>
                    {index}
                    {command !== undefined && <code> $ docker</code>}
                  </b>
                  {summaryLines(summary).map((line) => (
                    <span key={line} class="entry">
                      {line}
                    </span>
                  ))}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {managers.map((manager) => (
              <tr key={manager.name} class={isCrossedOut(manager.state) ? 'off' : ''}>
                <Owner manager={manager} showsProgress={showsProgress} />
                {log.map(({ index }, i) => (
                  <Cell
                    key={index}
                    copy={manager.copies[i] ?? { state: 'absent' }}
                    terms={terms}
                    isMarked={index === marked}
                    discard={
                      discard?.machine === manager.name && discard.first <= index && index <= discard.last
                        ? discard
                        : undefined
                    }
                  />
                ))}
              </tr>
            ))}
          </tbody>
        </table>
      </section>
      <ul class="legend" aria-label={t.legend}>
        {legend.map((state) => (
          <li key={state}>
            <i class={`copy ${state}`} />
            {t.copyStates[state]}
          </li>
        ))}
        <li>{t.numberIsTerm}</li>
      </ul>
    </div>
  );
}

interface OwnerProps {
  readonly manager: ManagerViewModel;
  readonly showsProgress: boolean;
}

function Owner({ manager: { name, state, indexes, progress }, showsProgress }: OwnerProps): JSX.Element {
  return (
    <th scope="row" class="owner">
      <span class="figures">
        <b>
          {name}
          {state === 'leads' && <i class="lead" title={texts.value.leader} />}
        </b>
        {showsProgress && <span>{progress && `${progress.match}/${progress.next}`}</span>}
        <span>{indexes?.commit}</span>
      </span>
    </th>
  );
}

interface CellProps {
  readonly copy: LogCopy;
  /** The terms in the table, in order. */
  readonly terms: readonly number[];
  readonly isMarked: boolean;
  /** The discarded entries that this entry has replaced, if any. */
  readonly discard: Discard | undefined;
}

function Cell({ copy, terms, isMarked, discard }: CellProps): JSX.Element {
  const t = texts.value;
  const isReplaced = discard !== undefined;
  const term = 'term' in copy ? copy.term : undefined;
  const own = copy.state === 'conflict' ? copy : undefined;
  return (
    <td class={isMarked ? 'marked' : ''} title={own?.command ?? own?.text}>
      {isMarked && isReplaced && (
        <span class="discarded" title={discard.commands[0] ?? discard.text}>
          <del>{t.term(discard.term)}</del> {t.discarded}
        </span>
      )}
      <i
        class={`copy ${copy.state} ${terms.indexOf(term ?? 0) % 2 === 1 ? 'odd' : ''} ${isReplaced ? 'replaced' : ''}`}
      >
        {term}
        {copy.state === 'unconfirmed' && <span aria-hidden="true"> ✓</span>}
        {own && ` ✕ ${summaryLines(own)[0]}`}
        {isReplaced && ` ${t.replaced}`}
        {copy.state === 'compacted' || copy.state === 'unknown' ? (
          t.copyStates[copy.state]
        ) : (
          <span class="unseen"> {t.copyStates[copy.state]}</span>
        )}
      </i>
    </td>
  );
}

/** Such as `web.1` and `running`, in the page's language. */
function summaryLines({ subject, change }: EntrySummary): readonly string[] {
  const { logWords, taskStates } = texts.value;
  const states: Readonly<Record<string, string>> = taskStates;
  const word = logWords[change] ?? states[change] ?? change;
  return subject === undefined ? [word] : [subject, word];
}

/** One sentence about the most notable thing in the logs, such as a conflict or a lagging follower. */
export function LogNote({ swarm }: SwarmProps): JSX.Element {
  return <p class="log-note">{noteOf(swarm)}</p>;
}

function noteOf(swarm: SwarmView): string {
  const t = texts.value;
  const { managers, log, split } = swarm;
  if (managers.length === 1) return t.noteOne;
  if (split !== undefined) return t.splitMore(split.term);
  const conflict = conflictIn(swarm);
  if (conflict !== undefined)
    return t.noteConflict(conflict.machine, conflict.index, conflict.term, conflict.command);
  const discard = discardIn(swarm);
  if (discard !== undefined) return plain(t.timelineEvent(discard));
  const unaware = managers.find(
    ({ state, copies }) => !isCrossedOut(state) && copies.some((copy) => copy.state === 'unconfirmed'),
  );
  // Mention an unconfirmed entry only without a leader. With one, the next message confirms the entry.
  if (unaware !== undefined && !managers.some(({ state }) => state === 'leads'))
    return t.noteUnconfirmed(unaware.name);
  const cut = machines.value.find(
    ({ name, truth }) => truth === 'cut' && managers.some((each) => each.name === name),
  );
  if (cut !== undefined) return t.noteCut(cut.name);
  if (managers.some(({ state }) => state === 'asks')) return t.noteVotes;
  const last = log.at(-1);
  const lacking = managers.filter(({ copies }) => copies.at(-1)?.state === 'absent');
  const lags = lacking.find(({ state }) => state === 'follows');
  if (lags !== undefined && last !== undefined)
    return t.noteLags(lags.name, last.index, managers.length - lacking.length, managers.length);
  const off = managers.find(({ state }) => state === 'off' || state === 'stopped');
  return off === undefined ? t.noteClocks : t.noteDisk(off.name);
}
