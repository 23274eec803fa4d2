// Records the chapters of a run, for the terminal, the saved page and the playground.
//
// Only the end of a run shows whether it has narration. So the recorder starts a section at each `lab.say`, and at each
// command or fault. With narration, the sections from one `lab.say` to the next form a chapter.

import { quoted } from '../../lab/base/shell-words.ts';
import { watchEvents } from '../../lab/observe/events/watch-events.ts';
import type { Check } from '../../lab/session/checks.ts';
import { isMutation } from '../../lab/session/plan/changes.ts';
import type { Chapter, ChapterCheck } from '../../lab/session/plan/narration.ts';
import type { Session } from '../../lab/session/session.ts';
import type { Swarm } from '../../simulation/cluster/swarm.ts';
import type { SwarmTypes } from '../../simulation/cluster/types.ts';
import { faultText, isFault, isReverse } from '../../simulation/faults/records.ts';
import type { Sender, SimEvent } from '../../simulation/sim/event.ts';
import type { Fault } from '../../simulation/sim/fault.ts';
import { assertionLine } from '../run/session-run.ts';
import { type Change, changeReader, changeSentences } from './changes.ts';
import { type Picture, pictureOf } from './picture.ts';

export interface RecordedChapter extends Chapter {
  /** The state at its end. */
  readonly picture: Picture;
  /** How many lines the run's plan had at its start. Undefined if it ran in an earlier world, which the plan lacks. */
  readonly linesBefore: number | undefined;
}

interface Section {
  readonly kind: 'start' | 'narration' | 'action';
  readonly text: string;
  readonly swarm: Swarm;
  readonly from: number;
  readonly linesBefore: number;
  readonly changes: Change[];
  readonly checks: ChapterCheck[];
  end?: { readonly to: number; readonly picture: Picture };
}

const firstText = 'The starting point';

export class ChapterRecorder {
  readonly #session: Session;
  readonly #sections: Section[] = [];
  /** The commands that have a section. One command can change the swarm several times. */
  readonly #senders = new WeakSet<Sender>();
  /** Where each open check began. Only the end of the run shows whether it has failed. */
  readonly #sectionOf = new Map<Check, Section>();
  #current: Section;
  #lastFault: Fault | undefined;

  /** Create it before the workload starts. */
  constructor(session: Session) {
    this.#session = session;
    this.#current = this.#open('start', firstText);
    session.onChapter = (text) => this.#begin('narration', String(text));
    session.listen(({ kind, who, text }) => {
      if (kind === 'kept') this.#current.checks.push({ text, held: true });
      if (kind === 'request') this.#current.changes.push({ subject: who, predicate: text });
    });
    this.#watch();
    session.onWorldReplaced(() => {
      this.#begin('start', firstText);
      this.#watch();
    });
  }

  /** @param problems why the run has failed. Apart from assertions, they become failed checks of the last chapter */
  chapters(problems: readonly string[]): readonly RecordedChapter[] {
    const sections = new Map(
      this.#session.failedAssertions.map((check) => [assertionLine(check), this.#sectionOf.get(check)]),
    );
    for (const text of problems) (sections.get(text) ?? this.#current).checks.push({ text, held: false });
    const isNarrated = this.#sections.some(({ kind }) => kind === 'narration');
    const groups: [Section, ...Section[]][] = [];
    for (const section of this.#sections) {
      const last = groups.at(-1);
      if (last === undefined || section.kind === (isNarrated ? 'narration' : 'action'))
        groups.push([section]);
      else last.push(section);
    }
    return groups
      .map((group) => this.#chapterOf(group))
      .filter(({ actions, checks }, i) => i > 0 || groups.length === 1 || actions.length + checks.length > 0);
  }

  #chapterOf([first, ...rest]: readonly [Section, ...Section[]]): RecordedChapter {
    const all = [first, ...rest];
    const last = rest.at(-1) ?? first;
    const { from, linesBefore } = all.find(({ swarm }) => swarm === last.swarm) ?? last;
    return {
      text: first.text,
      from,
      ...(last.end ?? endOf(last)),
      actions: rest.filter(({ kind }) => kind === 'action').map(({ text }) => text),
      changes: changeSentences(all.flatMap(({ changes }) => changes)),
      checks: all.flatMap(({ checks }) => checks),
      linesBefore: last.swarm === this.#session.swarm ? linesBefore : undefined,
    };
  }

  #watch(): void {
    const { swarm } = this.#session;
    const read = changeReader();
    watchEvents(swarm, (events) =>
      this.#current.changes.push(...events.flatMap((event) => read(event) ?? [])),
    );
    swarm.watch({
      event: (event) => {
        const text = event.kind === 'command' || event.kind === 'fault' ? this.#actionText(event) : undefined;
        if (text !== undefined) this.#begin('action', text);
      },
    });
  }

  /** Undefined unless the event is the first effect of a command, or an injected fault. */
  #actionText({ kind, body, to }: SimEvent<SwarmTypes>): string | undefined {
    if (kind === 'fault' ? !isFault(body) : !isMutation(body)) return undefined;
    const { journal } = this.#session.swarm.world;
    const entry = journal.findLast(
      ({ input }) => (input.kind === 'fault' ? input.fault : input.body) === body,
    );
    const sender = entry?.sender;
    if (entry === undefined || (sender !== undefined && this.#senders.has(sender))) return undefined;
    if (sender !== undefined) {
      this.#senders.add(sender);
      // Every typed call adds `--detach`.
      const words = sender.words.filter((word) => word !== '--detach');
      const machine = kind === 'fault' && 'host' in body ? body.host : to;
      const needsSsh =
        words[0] !== 'lab' &&
        body.kind !== 'node.call' &&
        this.#session.swarm.machines.findIndex(({ name }) => name === machine) > 0;
      return `$ ${[...(needsSsh ? ['ssh', machine] : []), ...words].map(quoted).join(' ')}`;
    }
    if (kind !== 'fault' || !isFault(body)) return undefined;
    const isSecondHalf = isReverse(body, this.#lastFault);
    this.#lastFault = isSecondHalf ? undefined : body;
    return isSecondHalf ? undefined : faultText(body);
  }

  #begin(kind: Section['kind'], text: string): void {
    for (const check of this.#session.openChecks)
      if (!this.#sectionOf.has(check)) this.#sectionOf.set(check, this.#current);
    this.#current.end = endOf(this.#current);
    this.#current = this.#open(kind, text);
  }

  #open(kind: Section['kind'], text: string): Section {
    const { swarm, history } = this.#session;
    const section = {
      kind,
      text,
      swarm,
      from: swarm.world.now,
      linesBefore: history?.size ?? 0,
      changes: [],
      checks: [],
    };
    this.#sections.push(section);
    return section;
  }
}

function endOf({ swarm }: Section): NonNullable<Section['end']> {
  return { to: swarm.world.now, picture: pictureOf(swarm) };
}
