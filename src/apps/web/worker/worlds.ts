// Opens and saves worlds: plans, links, sessions, and all branches of a page.

import { ScenarioFailure } from '../../../lab/base/failure.ts';
import { release } from '../../../lab/base/release.ts';
import { quoted } from '../../../lab/base/shell-words.ts';
import { scriptText } from '../../../lab/session/export/script-text.ts';
import { withInput } from '../../../lab/session/plan/input.ts';
import { linkText, NewerLink, readLink } from '../../../lab/session/plan/link.ts';
import { chapterAt, type Narration } from '../../../lab/session/plan/narration.ts';
import type { Plan } from '../../../lab/session/plan/plan.ts';
import { readPlanList } from '../../../lab/session/plan/plan-list.ts';
import { checkPlan, isPlan, planText, readPlan, timedLines } from '../../../lab/session/plan/read.ts';
import { readNarration } from '../../../lab/session/plan/read-narration.ts';
import { racesMember, setupOfPlan } from '../../../lab/session/races.ts';
import { recordedSeed } from '../../../lab/session/seed-format.ts';
import { currentLines, currentPlan } from '../../../lab/session/stored/current-commands.ts';
import { acceptedOldWords } from '../../../lab/session/stored/old-words.ts';
import { readRealSwarm } from '../../../lab/setup/real-swarm/cluster.ts';
import { isInspectOutput } from '../../../lab/setup/real-swarm/read.ts';
import { setMember } from '../../../lab/setup/settings.ts';
import type { WorldSetup } from '../../../lab/setup/world-setup.ts';
import { formatDuration, parseDuration } from '../../../simulation/model/duration.ts';
import { equalData } from '../../../simulation/model/equal.ts';
import { isRecord } from '../../../simulation/model/is-record.ts';
import { printable } from '../../../tools/report/printable.ts';
import { type OpeningMoment, planToVerdict } from '../../../tools/run/plan.ts';
import type { Watched } from '../../../tools/stack-check/grid/replay.ts';
import type { Answers, Notice, Question, UserFile, WorldSource } from '../protocol.ts';
import type { TrialFocus } from '../trial-focus.ts';
import type { Branches } from './branches.ts';
import { withoutLesson } from './lesson-record.ts';
import { type Base, Run, type TypedLine } from './run.ts';
import { focusOf, readWatched, watchedOf } from './trial.ts';
import { asGiven, hasWork } from './work.ts';
import { workspaceOf } from './workspace.ts';

/** A run with its name and origin. */
export interface PageBranch {
  name: string;
  readonly run: Run;
  readonly parted?: { readonly from: number; readonly at: number };
  line?: string;
  /** Whether lessons are played on it. The next lesson replaces it. */
  readonly isLesson?: boolean;
  /** Set if it replays a cell or a finding of the stack check. The next cell replaces it. */
  readonly trial?: TrialFocus;
  /** Set if it replays a scenario. */
  readonly narration?: Narration | undefined;
  /** The journal length up to which the branch has changed nothing. Absent once it has its final name. */
  unchangedUntil?: number | undefined;
  /** Whether its lesson is an item of the final test. */
  readonly isTest?: boolean;
  /** Identifies the run as it was opened, before the user's commands (work.ts). Absent if all are the user's. */
  readonly givenVersion?: string;
}

/** All branches of a page, as they are stored for a reload. */
interface SavedPage {
  readonly swarmlab: 'page';
  readonly version: 1;
  /** The release that has stored the page. Absent before 2.0. */
  readonly release?: string;
  readonly shown: number;
  readonly branches: readonly (Omit<PageBranch, 'run'> & {
    readonly base: Base;
    readonly lines: readonly TypedLine[];
    readonly end: number;
  })[];
}

export interface OpenedWorld {
  readonly branches?: readonly PageBranch[];
  readonly shown?: number;
  readonly notice?: Notice;
  /** Set for a stored page or a session, which does not pause at its earlier violations. */
  readonly isRestored?: true;
  /** The moment at which it opens paused. */
  readonly pausedAt?: number | undefined;
}

/** The maximum number of events that are replayed to give a session its past. They take about two seconds. */
const maxReplayedEvents = 300_000;

export async function openWorld(source: Exclude<WorldSource, { kind: 'live' }>): Promise<OpenedWorld> {
  try {
    switch (source.kind) {
      case 'plan':
        return await openToVerdict(checkPlan(source.plan));
      case 'link': {
        const { plan, digest, release: by, watched } = await readLink(source.text);
        const checked = checkPlan(plan);
        const current = acceptedOldWords(by) ? currentPlan(checked) : checked;
        const opened = withFocus(await openPlan(current), readWatched(watched));
        const isSame = opened.branches?.[0]?.run.swarm.world.digest === digest;
        return isSame ? opened : { ...opened, notice: { what: 'differs', release: by } };
      }
      case 'file':
        return withFocus(await openFile(source.text), source.watched);
    }
  } catch (error) {
    if (error instanceof NewerLink) return { notice: { what: 'newer', release: error.release } };
    if (!(error instanceof Error)) throw error;
    const place = source.kind === 'file' ? `${source.name}: ` : '';
    const bug = error instanceof ScenarioFailure ? '' : 'replaying it failed with an internal error: ';
    return { notice: { what: 'damaged', reason: place + bug + error.message } };
  }
}

function withFocus(opened: OpenedWorld, watched: Watched | OpeningMoment | undefined): OpenedWorld {
  const [branch] = opened.branches ?? [];
  if (watched === undefined || branch === undefined) return opened;
  if ('at' in watched) return { ...opened, pausedAt: watched.at };
  return { branches: [{ ...branch, trial: focusOf(watched, branch.run) }] };
}

async function openFile(text: string): Promise<OpenedWorld> {
  if (isPlan(text)) return await openToVerdict(readPlan(text));
  const plans = readPlanList(text);
  if (plans !== undefined) return await openScenarios(plans);
  const page = pageIn(text);
  if (page !== undefined) return await openPage(page);
  if (isInspectOutput(text)) {
    const { cluster } = readRealSwarm(text);
    return await openPlan({ swarmlab: 'plan', version: 1, seed: '1', cluster, lines: [] });
  }
  return await openSession(text);
}

/** Opens a saved session, preferably by replaying its commands, which also restores its past and its shells. */
async function openSession(text: string): Promise<OpenedWorld> {
  const loaded = new Run({ kind: 'session', text, isFile: true });
  const { isPaused = false, narration: told } = loaded.saved ?? {};
  const narration = told === undefined ? undefined : readNarration(JSON.parse(told));
  const replayed = await replayOf(loaded, narration);
  const branch =
    replayed === undefined ? { name: 'main', run: loaded } : { name: 'main', run: replayed, narration };
  const pausedAt = isPaused || branch.narration !== undefined ? loaded.now : undefined;
  return { branches: [asGiven(branch)], isRestored: true, pausedAt };
}

/** Replays the commands of a loaded session. Undefined unless they lead to the same world, files and logins. */
async function replayOf(
  { session, swarm, saved }: Run,
  narration: Narration | undefined,
): Promise<Run | undefined> {
  if (saved?.hasAllLines === false || swarm.world.handled > maxReplayedEvents) return undefined;
  try {
    const run = await runOf({ ...session.plan, ...(narration && { narration }) });
    const hasWorkspace = saved === undefined || equalData(workspaceOf(run), saved.workspace);
    return hasWorkspace && run.swarm.world.digest === swarm.world.digest ? run : undefined;
  } catch (error) {
    if (error instanceof ScenarioFailure) return undefined;
    throw error;
  }
}

/** Opens a plan. If a property is violated only after the end of the recording, the plan is extended to that moment. */
async function openToVerdict(plan: Plan): Promise<OpenedWorld> {
  const run = await runOf(plan);
  const { isEmpty, hasFailed } = run.session.properties;
  const judged = isEmpty || hasFailed ? undefined : await planToVerdict(plan);
  if (judged?.failure?.verdict === 'violated') return await openPlan(judged.plan);
  return worldOf(run, plan);
}

async function openPlan(plan: Plan): Promise<OpenedWorld> {
  return worldOf(await runOf(plan), plan);
}

function worldOf(run: Run, { narration }: Plan): OpenedWorld {
  return { branches: [asGiven({ name: 'main', run, narration })], pausedAt: narration?.opensAt };
}

/** Each scenario of a file gets a branch. */
async function openScenarios(plans: readonly Plan[]): Promise<OpenedWorld> {
  const branches: PageBranch[] = [];
  for (const [i, plan] of plans.entries())
    branches.push(asGiven({ name: `scenario ${i + 1}`, run: await runOf(plan), narration: plan.narration }));
  return { branches };
}

/** @param files the files of the branch from which the user comes */
export async function runOf(plan: Plan, files: readonly UserFile[] = []): Promise<Run> {
  const { until } = plan;
  const run = new Run({ kind: 'cluster', beginning: setupOfPlan(plan) });
  const first = run.swarm.machines[0]?.name ?? '';
  for (const { name, text } of files)
    run.type(first, withInput(`cat > ${quoted(name)}`, text), false, 'command');
  const lines = timedLines(plan, first).map(({ at, on, type }) => ({
    at: Math.max(at, run.now),
    machine: on,
    text: type,
    clicked: false,
  }));
  const end = until === undefined ? (lines.at(-1)?.at ?? 0) : parseDuration(until);
  await repeatNarrated(run, lines, Math.max(end, run.now), plan.narration);
  return run;
}

/** Replays the lines of a plan. The plan lacks read-only commands, so they are printed from the narration. */
async function repeatNarrated(
  run: Run,
  lines: readonly TypedLine[],
  end: number,
  narration: Narration | undefined,
): Promise<void> {
  let rest = lines;
  const print = async (at: number, text: string): Promise<void> => {
    await run.repeat(
      rest.filter((line) => line.at < at),
      Math.max(at, run.now),
    );
    rest = rest.filter((line) => line.at >= at);
    run.print(run.swarm.machines[0]?.name ?? '', `${text}\n`);
  };
  const reads = new Set<string>();
  for (const entry of narration?.chapters.flatMap(({ entries = [] }) => entries) ?? []) {
    if (entry.at > end) break;
    if (entry.what === 'command' && entry.isRead) {
      reads.add(entry.line);
      // Print a microsecond later, because a fault in the same microsecond came before the command.
      await print(Math.min(entry.at + 1, end), `${run.formatTime(entry.at)} $ ${printable(entry.line)}`);
    } else if (entry.what === 'result' && reads.delete(entry.line))
      await print(
        entry.at,
        entry.output.split('\n').map(printable).join('\n') + (entry.omitted > 0 ? '\n...' : ''),
      );
  }
  await run.repeat(rest, end);
}

async function openPage({ branches, shown, release: by }: SavedPage): Promise<OpenedWorld> {
  if (branches[shown] === undefined) throw new ScenarioFailure('the stored world has no branch to show.');
  const opened: PageBranch[] = [];
  for (const { base, lines, end, ...branch } of branches) {
    const run = new Run(base);
    await run.repeat(acceptedOldWords(by) ? withCurrentWords(lines) : lines, end);
    opened.push({ ...branch, run });
  }
  return { branches: opened, shown, isRestored: true };
}

function withCurrentWords(lines: readonly TypedLine[]): readonly TypedLine[] {
  const converted = currentLines(lines.map((line) => ({ line, on: line.machine, type: line.text })));
  return converted.map(({ line, type }) => ({ ...line, text: type }));
}

/** The page wrote this text to the browser's storage, so checking the version is enough. */
function pageIn(text: string): SavedPage | undefined {
  if (!text.startsWith('{"swarmlab":"page"')) return undefined;
  try {
    const content: unknown = JSON.parse(text);
    return isPage(content) ? content : undefined;
  } catch {
    return undefined;
  }
}

function isPage(content: unknown): content is SavedPage {
  return isRecord(content) && content.swarmlab === 'page' && content.version === 1;
}

export async function saveWorld(
  { as, isPaused = false }: Extract<Question, { readonly about: 'file' }>,
  branches: Branches,
): Promise<Answers['file']> {
  const { all, branch, now } = branches;
  if (as === 'page') {
    // Omit the branch of a final test's item, whose answer a new tab would show. A reload restores it from its record.
    const kept = all.some(({ isTest }) => isTest) ? withoutLesson(all) : all;
    const index = kept.findIndex(({ run }) => run === branch.run);
    const text = JSON.stringify(savedPage(kept, Math.max(0, index)));
    return { text, digest: branch.run.swarm.world.digest, hasWork: hasWork(all) };
  }
  // Export the whole run of a scenario, with its later chapters. Its narration says at which moment to open.
  const isWhole = as !== 'session' && branch.narration !== undefined;
  const run = isWhole || branches.past === undefined ? branch.run : await branches.replayToNow();
  const { digest } = run.swarm.world;
  const narration = isWhole ? branch.narration : endedChapters(all, branch, now);
  const narrated = (): Plan => ({
    ...planOf(run),
    ...(narration && {
      narration: { ...narration, opensAt: chapterAt(narration, now) < 0 ? undefined : now },
    }),
  });
  switch (as) {
    case 'session':
      return { text: sessionOf(run, isPaused, narration), digest };
    case 'plan':
      return { text: planText(narrated()), digest };
    case 'link': {
      const watched = watchedOf(branch.trial, run);
      return { text: await linkText({ plan: narrated(), digest, release, watched }), digest };
    }
    case 'script':
      return { text: scriptText(planOf(run)), digest };
  }
}

/** The chapters that had ended by `now`. On a branch of a scenario, they end where the user has taken over. */
function endedChapters(
  branches: readonly PageBranch[],
  { narration, parted }: PageBranch,
  now: number,
): Narration | undefined {
  const whole = parted === undefined ? narration : branches[parted.from]?.narration;
  const chapters = whole?.chapters.filter(({ to }) => to <= Math.min(now, parted?.at ?? now)) ?? [];
  return whole && chapters.length > 0 ? { ...whole, chapters } : undefined;
}

function sessionOf(run: Run, isPaused: boolean, narration: Narration | undefined): string {
  const hasAllLines = whyNoPlan(run) === undefined;
  return run.session.saveAt(run.swarm, {
    // Unlike the session's own history, these lines also write the files of earlier worlds.
    ...(hasAllLines && { lines: planOf(run).lines }),
    playground: {
      workspace: workspaceOf(run),
      isPaused,
      hasAllLines,
      ...(narration && { narration: JSON.stringify(narration) }),
    },
  });
}

function savedPage(branches: readonly PageBranch[], shown: number): SavedPage {
  return {
    swarmlab: 'page',
    version: 1,
    release,
    shown,
    branches: branches.map(({ run, ...branch }) => ({
      ...branch,
      base: run.base,
      lines: run.lines,
      end: run.now,
    })),
  };
}

function whyNoPlan({ base, saved, served, session }: Run): string | undefined {
  if (session.secrets.explanations.refusal !== undefined)
    return 'it would show the hidden setup of the exercise: finish the exercise first';
  if (served === undefined && (base.kind === 'cluster' || saved?.hasAllLines)) return undefined;
  return 'the commands that have led to this world are not known, so it has no link and no plan: save it as a session';
}

/**
 * The plan of a run. Unlike the session's own plan, it also has lines that a terminal has not read yet, as in a pause.
 * @throws ScenarioFailure if its commands are hidden or not known
 */
function planOf(run: Run): Plan {
  const { savedLines, lines, now, session } = run;
  const refusal = whyNoPlan(run);
  if (refusal !== undefined) throw new ScenarioFailure(refusal);
  const { seed, cluster, fresh }: WorldSetup = session.beginning;
  return {
    swarmlab: 'plan',
    version: 1,
    ...recordedSeed(seed),
    cluster,
    ...(fresh && { fresh }),
    ...racesMember(session.beginning),
    ...setMember(session.beginning),
    lines: [
      ...savedLines,
      ...lines.map(({ at, machine, text }) => ({ at: formatDuration(at), on: machine, type: text })),
    ],
    until: formatDuration(now),
  };
}
