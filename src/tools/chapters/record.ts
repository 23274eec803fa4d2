// Divides a run into chapters (captioned sections), for the terminal, the saved page and the playground.
//
// Only the end of a run shows whether it has narration. So until the first `lab.say`, each fault and each command
// that changes something starts a chapter. The first `lab.say` joins those chapters into one.

import { quoted } from '../../lab/base/shell-words.ts';
import { faultText as chineseFaultText } from '../../lab/observe/catalogue/zh/faults.ts';
import type { TrafficOptions } from '../../lab/observe/request-sender.ts';
import { ContainerTracker } from '../../lab/observe/running.ts';
import { SwarmTimeline } from '../../lab/observe/timeline/swarm-timeline.ts';
import { balancerViews } from '../../lab/observe/view-model/outside-view.ts';
import { UpdateHistory } from '../../lab/observe/view-model/update-history.ts';
import type { Check } from '../../lab/session/checks.ts';
import type { Narrator, OnResult } from '../../lab/session/narrator.ts';
import { isLogin, isMutation } from '../../lab/session/plan/changes.ts';
import type { Caption, Chapter, RaftLog } from '../../lab/session/plan/narration.ts';
import type { Session } from '../../lab/session/session.ts';
import type { Swarm } from '../../simulation/cluster/swarm.ts';
import type { SwarmTypes } from '../../simulation/cluster/types.ts';
import { faultText, isFault, isReverse } from '../../simulation/faults/records.ts';
import { second } from '../../simulation/model/duration.ts';
import { equalData } from '../../simulation/model/equal.ts';
import type { Sender, SimEvent } from '../../simulation/sim/event.ts';
import type { Fault } from '../../simulation/sim/fault.ts';
import { assertionLine } from '../run/session-run.ts';
import { chapterTexts as en } from './catalogue/en/chapters.ts';
import { chapterTexts as zh } from './catalogue/zh/chapters.ts';
import { printedLines, shortOutput } from './command-output.ts';
import { type Entry, entryOf } from './entries.ts';
import { type Picture, pictureOf } from './picture.ts';
import { watchTasks } from './task-entries.ts';
import { type ShownUpdate, shownUpdate } from './update-chart.ts';
import { TaskVersions } from './versions.ts';

export interface RecordedChapter extends Caption, Pick<Chapter, 'from' | 'to' | 'logs'> {
  /** In order of time. */
  readonly entries: readonly Entry[];
  readonly updates: readonly ShownUpdate[];
  /** The state of the swarm at the end of the chapter. */
  readonly picture: Picture;
  /** The length of the run's plan at the chapter's start. Undefined for an earlier world, which the plan lacks. */
  readonly linesBefore: number | undefined;
  /** The requests that a scenario has begun to send in this chapter. The run's plan lacks them. */
  readonly loads: readonly Load[];
}

/** One request, or a stream of them. */
export interface Load {
  readonly options: TrafficOptions;
  readonly from: number;
  /** Undefined if the stream was never stopped. */
  to?: number;
  /** How many lines the run's plan had when the requests began. */
  readonly linesBefore: number;
}

type Ending = Pick<RecordedChapter, 'to' | 'picture' | 'logs'>;

interface Recording {
  readonly swarm: Swarm;
  readonly updates: UpdateHistory;
}

interface Draft extends Recording {
  readonly caption: Caption;
  readonly from: number;
  readonly linesBefore: number;
  readonly entries: Entry[];
  readonly loads: Load[];
  ending?: Ending;
}

interface Command {
  readonly words: readonly string[];
  readonly entry: Extract<Entry, { readonly what: 'command' }>;
  hasActed: boolean;
  stderr: string;
}

const start: Caption = { text: en.startingPoint, zh: zh.startingPoint };

/** A chapter that ends more than this long after its last entry gets an entry for its end. */
const quietEnd = 5 * second;
/** The world records these programs, but they change nothing that a chapter shows. */
const unlistedPrograms: readonly unknown[] = ['mkdir', 'mktemp'];
/** The `lab` commands that are listed with their output. The others show as faults, checks or captions. */
const listedLabCommands: readonly unknown[] = [
  'image',
  'balancer',
  'registry',
  'load',
  'volume',
  'status',
  'log',
  'explain',
  'why-not',
];

export class ChapterRecorder implements Narrator {
  readonly #session: Session;
  #ended: Draft[] = [];
  #current: Draft;
  #isNarrated = false;
  readonly #running = new Set<Command>();
  /** The commands that have had an effect. One command can change the swarm several times. */
  readonly #senders = new WeakSet<Sender>();
  /** Entries that are left out of the chapters, such as a command whose output only the script has read. */
  readonly #dropped = new WeakSet<Entry>();
  /** The ID of the task of each start and stop, which the chart of an update may show instead. */
  readonly #taskIds = new WeakMap<Entry, string>();
  /** The entry of each open check. Only the end of the run shows whether the check has failed. */
  readonly #checks = new Map<Check, Entry>();
  readonly #versions = new TaskVersions();
  #readLogs: (() => readonly RaftLog[]) | undefined;
  #lastFault: Fault | undefined;

  /** Create it before the workload starts. */
  constructor(session: Session) {
    this.#session = session;
    this.#current = this.#open(start, this.#watch());
    session.narrator = this;
    session.listen(({ kind, at, who, text }) => {
      if (kind === 'kept') this.#add({ what: 'check', at, text, held: true });
      if (kind === 'say' && String(text) !== this.#current.caption.text)
        this.#add({ what: 'note', at, text });
      // A command prints the results of its own requests.
      if (kind === 'request' && session.commands.current === undefined)
        this.#add({ what: 'note', at, text: `${who} ${text}`, isRequest: true });
    });
    // The times of two worlds cannot share a list, so a chapter that has entries ends with its world.
    session.onWorldReplaced(() => {
      for (const { entry } of this.#running) this.#dropped.add(entry);
      if (this.#current.entries.some((entry) => !this.#dropped.has(entry))) this.#end();
      this.#current = this.#open(this.#isNarrated ? this.#current.caption : start, this.#watch());
    });
  }

  /** Whether the run has had a `lab.say`. */
  get isNarrated(): boolean {
    return this.#isNarrated;
  }

  /** @param problems why the run has failed. Apart from assertions, they become failed checks of the last chapter */
  chapters(problems: readonly string[]): readonly RecordedChapter[] {
    const failed = new Map(
      this.#session.checks.failed.map((check) => [assertionLine(check), this.#checks.get(check)]),
    );
    for (const text of problems) {
      const entry = failed.get(text);
      if (entry === undefined) this.#add({ what: 'check', at: this.#now, text, held: false });
      else this.#dropped.delete(Object.assign(entry, { text }));
    }
    return [...this.#ended, this.#current]
      .map((draft) => this.#chapterOf(draft))
      .filter(({ entries }, i) => this.#ended[i]?.caption !== start || entries.length > 0);
  }

  onChapter(caption: Caption): void {
    if (!this.#isNarrated) {
      const draftsOfWorld = [...this.#ended, this.#current].filter(
        ({ swarm }) => swarm === this.#current.swarm,
      );
      const { ending, ...first } = draftsOfWorld[0] ?? this.#current;
      this.#ended = this.#ended.filter((draft) => !draftsOfWorld.includes(draft));
      this.#current = {
        ...first,
        entries: draftsOfWorld.flatMap(({ entries }) => entries),
        loads: draftsOfWorld.flatMap(({ loads }) => loads),
      };
      this.#isNarrated = true;
    }
    this.#end();
    this.#current = this.#open(caption, this.#current);
  }

  onCommand(machine: string, words: readonly string[]): OnResult {
    const command = this.#addCommand(machine, words);
    const { entry } = command;
    this.#running.add(command);
    return (hasFailed, printed) => {
      this.#running.delete(command);
      const isCheck = this.#addOpenChecks();
      const isLab = words[0] === 'lab';
      if (!isLab && !command.hasActed && !isLogin(words.join(' '))) Object.assign(entry, { isRead: true });
      const isListed = isLab && listedLabCommands.includes(words[1]);
      const isReceipt =
        command.hasActed &&
        words[0] === 'docker' &&
        !words.some((word) => ['exec', 'run', 'stack'].includes(word));
      const isQuiet = isLab && !isListed;
      // For a failed command, `printed` already is its standard error.
      const result = hasFailed
        ? shortOutput('', printed, false)
        : shortOutput(command.stderr, isQuiet ? '' : printed, isReceipt);
      const place = hasFailed && words[0] === 'docker' && { machine };
      const isShown = hasFailed ? !(isQuiet && isCheck) : result.output !== '';
      if (isShown)
        this.#add({ what: 'result', at: this.#now, line: entry.line, hasFailed, ...place, ...result });
      else if (!command.hasActed && !isListed) this.#dropped.add(entry);
    };
  }

  onStderr(text: string, words: readonly string[] | undefined): void {
    const command = [...this.#running].findLast((each) => equalData(each.words, words));
    if (command !== undefined) command.stderr += text;
    else for (const line of printedLines(text)) this.#add({ what: 'note', at: this.#now, text: line });
  }

  onRequests(options: TrafficOptions): () => void {
    const load: Load = { options, from: this.#now, linesBefore: this.#session.history?.size ?? 0 };
    this.#current.loads.push(load);
    return () => {
      load.to ??= this.#now;
    };
  }

  onHarness(readLogs: () => readonly RaftLog[]): void {
    this.#readLogs = readLogs;
  }

  onHarnessLine(text: string): void {
    this.#add({ what: 'note', at: this.#now, text });
  }

  get #now(): number {
    return this.#current.swarm.world.now;
  }

  #add(entry: Entry): void {
    this.#current.entries.push(entry);
  }

  #addCommand(machine: string, words: readonly string[]): Command {
    const needsSsh =
      words[0] !== 'lab' && this.#session.swarm.machines.findIndex(({ name }) => name === machine) > 0;
    // Every typed call adds `--detach`.
    const line = [...(needsSsh ? ['ssh', machine] : []), ...words.filter((word) => word !== '--detach')]
      .map(quoted)
      .join(' ');
    const entry = { what: 'command', at: this.#now, line } as const;
    this.#add(entry);
    return { words, entry, hasActed: false, stderr: '' };
  }

  /** Adds a hidden entry for each newly opened check. @returns whether there was such a check */
  #addOpenChecks(): boolean {
    const added = [...this.#session.checks.open].filter((check) => !this.#checks.has(check));
    for (const check of added) {
      const entry: Entry = { what: 'check', at: this.#now, text: '', held: false };
      this.#checks.set(check, entry);
      this.#dropped.add(entry);
      this.#add(entry);
    }
    return added.length > 0;
  }

  #chapterOf({
    caption,
    swarm,
    from,
    linesBefore,
    ending = this.#ending(),
    ...draft
  }: Draft): RecordedChapter {
    const updates = draft.updates
      .until(ending.to)
      .flatMap((update) => shownUpdate(update, from, ending.to, this.#versions) ?? []);
    const isCharted = (entry: Entry): boolean =>
      updates.some(
        ({ from, to, lanes }) =>
          entry.at >= from &&
          entry.at <= to &&
          lanes.some(({ tasks }) => tasks.some(({ id }) => id === this.#taskIds.get(entry))),
      );
    const entries = draft.entries.filter((entry) => !this.#dropped.has(entry) && !isCharted(entry));
    if (caption !== start && ending.to - (entries.at(-1)?.at ?? from) > quietEnd)
      entries.push({ what: 'end', at: ending.to });
    return {
      ...caption,
      from,
      ...ending,
      entries,
      updates,
      loads: swarm === this.#session.swarm ? draft.loads : [],
      linesBefore: swarm === this.#session.swarm ? linesBefore : undefined,
    };
  }

  #watch(): Recording {
    const { swarm } = this.#session;
    // This watcher comes first, so that a fault belongs to the chapter that it starts.
    swarm.watch({
      event: (event) => {
        if (event.kind === 'fault' ? isFault(event.body) : event.kind === 'command' && isMutation(event.body))
          this.#onInput(event);
      },
    });
    const [timeline, updates] = [new SwarmTimeline(swarm), new UpdateHistory(swarm)];
    timeline.onEvent = (event) => {
      const entry = entryOf(event);
      if (entry !== undefined) this.#add(entry);
    };
    swarm.watch(timeline);
    swarm.watch(updates);
    this.#versions.watch(swarm);
    watchBalancers(swarm, (entry) => this.#add(entry));
    const stops = new Map<string, Entry>();
    watchTasks(swarm, (entry, { id }) => {
      // If a failure is reported within a second of its container's stop, only the failure is shown.
      const stop = stops.get(id);
      if (stop !== undefined && entry.at - stop.at < second) this.#dropped.add(stop);
      if (entry.change === 'stops') stops.set(id, entry);
      if (['starts', 'healthy', 'stops'].includes(entry.change)) this.#taskIds.set(entry, id);
      this.#add(entry);
    });
    return { swarm, updates };
  }

  /** Called before a fault or a command changes the world. */
  #onInput({ kind, body, to }: SimEvent<SwarmTypes>): void {
    const input = this.#session.swarm.world.journal.findLast(
      ({ input }) => (input.kind === 'fault' ? input.fault : input.body) === body,
    );
    if (input === undefined) return;
    const { sender } = input;
    if (sender !== undefined) {
      if (this.#senders.has(sender) || unlistedPrograms.includes(sender.words[0])) return;
      this.#senders.add(sender);
      const command =
        [...this.#running].find(({ words, hasActed }) => !hasActed && equalData(words, sender.words)) ??
        this.#addCommand(kind === 'fault' && 'host' in body ? body.host : to, sender.words);
      command.hasActed = true;
      this.#beginAction({ text: `$ ${command.entry.line}` }, command.entry);
    } else if (body.kind === 'node.write' && body.value !== undefined) {
      this.#addCommand(to, ['lab', 'volume', to, body.volume, body.key, body.value]);
    } else if (kind === 'fault' && isFault(body)) {
      const isSecondHalf = isReverse(body, this.#lastFault);
      this.#lastFault = isSecondHalf ? undefined : body;
      if (!isSecondHalf) this.#beginAction({ text: faultText(body), zh: chineseFaultText(body) });
    }
  }

  /** Starts a chapter, unless the run is narrated. The entry `command` and all later entries move to that chapter. */
  #beginAction(caption: Caption, command?: Entry): void {
    if (this.#isNarrated) return;
    const { entries, swarm } = this.#current;
    const index = command === undefined ? -1 : entries.lastIndexOf(command);
    const moved = index < 0 ? [] : entries.splice(index);
    this.#end();
    ContainerTracker.of(swarm).invalidate();
    this.#current = {
      ...this.#open(caption, this.#current),
      from: moved[0]?.at ?? this.#now,
      entries: moved,
    };
  }

  #end(): void {
    this.#ended.push({ ...this.#current, ending: this.#ending() });
  }

  #ending(): Ending {
    const { swarm, entries } = this.#current;
    // A scenario that has created Raft nodes may return to its swarm.
    const logs = entries.every(({ what }) => what === 'note' || what === 'check')
      ? this.#readLogs?.()
      : undefined;
    return { to: this.#now, picture: pictureOf(swarm), ...(logs && { logs }) };
  }

  #open(caption: Caption, { swarm, updates }: Recording): Draft {
    return {
      caption,
      swarm,
      updates,
      from: swarm.world.now,
      linesBefore: this.#session.history?.size ?? 0,
      entries: [],
      loads: [],
    };
  }
}

/** Reports when the health checks of a load balancer change its view of a machine. */
function watchBalancers(swarm: Swarm, onEntry: (entry: Entry) => void): void {
  const known = new Map<string, readonly { readonly isUp: boolean }[]>();
  swarm.watch({
    handled: ({ at, to }, state) => {
      if (state?.role !== 'load-balancer') return;
      const backends = balancerViews(swarm.world, [to])[0]?.backends ?? [];
      for (const [i, { machine, isUp }] of backends.entries()) {
        if (known.get(to)?.[i]?.isUp === !isUp)
          onEntry({ what: 'note', at, text: `${to} marks ${machine} as ${isUp ? 'up' : 'down'}.` });
      }
      known.set(to, backends);
    },
  });
}
