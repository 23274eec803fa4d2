// What `lab wait` waits for and `lab expect` demands: the same words for both.

import { ScenarioFailure } from '../failure.ts';
import {
  areRolesChanging,
  neverAgain,
  neverBecomes,
  neverConverges,
  neverLed,
  neverNode,
  whatIsLacking,
} from '../in-vain.ts';
import type { Session } from '../session.ts';
import { nodeStates, type TaskView, updateStates } from '../views.ts';
import { isWhole } from './kinds.ts';

export interface Condition {
  /** After "waited for": `web to converge`. */
  readonly what: string;
  readonly holds: () => boolean;
  /** How it is while it does not hold. */
  readonly found: () => string;
  /** Why it never will, whoever does what: a command would have to begin it anew. */
  readonly never?: () => string | undefined;
  /** Why it will not by itself. Somebody may still do something about it. */
  readonly stuck: () => string | undefined;
  /** What was lacking, for whoever has waited in vain; else what was found. */
  readonly lacking?: () => string | undefined;
}

/** What follows the command. */
export const conditionUsage =
  'leader [NODE] | converged [SERVICE] | node NODE STATE | tasks SERVICE COUNT [NODE] | update SERVICE STATE | failed SERVICE | image SERVICE IMAGE | managers COUNT';

export const conditionHelp = `A manager leads; a service, or every service, has the containers of all its tasks running and no update under way; a node is
${nodeStates.join(', ')}; so many tasks of a service run; the update of a service is ${updateStates.join(', ')},
or has \`ended\`, however; a task of a service has failed; all tasks that run have an image; so many managers run.`;

/** @param verb what is to be done with it, for whoever names none that there is @throws ScenarioFailure when it makes no sense */
export function conditionOf(
  [name = '', ...rest]: readonly string[],
  session: Session,
  verb: string,
): Condition {
  const read = readers.get(name);
  if (read !== undefined) return read(rest, session);
  const names = [...readers.keys()];
  throw new ScenarioFailure(
    `${verb} ${names.slice(0, -1).join(', ')} or ${names.at(-1)}, not ${JSON.stringify(name)}`,
  );
}

/** Whether a condition begins with this word. */
export function isCondition(word: string): boolean {
  return readers.has(word);
}

type ReadCondition = (words: readonly string[], session: Session) => Condition;

const readers: ReadonlyMap<string, ReadCondition> = new Map([
  ['leader', leader],
  ['converged', converged],
  ['node', node],
  ['tasks', tasks],
  ['update', update],
  ['failed', failed],
  ['image', image],
  ['managers', managers],
]);

function leader([name, ...rest]: readonly string[], session: Session): Condition {
  refuseMore(rest, 'leader [NODE]');
  const { lab } = session;
  const wanted = name === undefined ? undefined : session.machine(name);
  return {
    what: wanted === undefined ? 'a leader' : `${wanted} to lead`,
    holds: () => lab.leader() !== undefined && (wanted === undefined || lab.leader() === wanted),
    found: () => lab.leader() ?? 'none',
    stuck: () => neverLed(session.swarm),
  };
}

function converged([name, ...rest]: readonly string[], session: Session): Condition {
  refuseMore(rest, 'converged [SERVICE]');
  const { lab, swarm } = session;
  if (name !== undefined) checkService(name, session);
  const holds = () => lab.converged(name);
  return {
    what: `${name ?? 'every service'} to converge`,
    holds,
    found: () => (holds() ? 'that it has' : 'that it has not'),
    ...(name !== undefined && { never: () => neverThere(name, session) }),
    stuck: () => neverConverges(swarm, name),
    lacking: () => whatIsLacking(swarm, name, (each) => lab.converged(each)),
  };
}

function node([name = '', word = '', ...rest]: readonly string[], session: Session): Condition {
  const usage = 'node NODE STATE';
  refuseMore(rest, usage);
  const state = oneOf(nodeStates, word, usage);
  const { lab, swarm } = session;
  const machine = session.machine(name);
  const found = () => lab.nodes().find((each) => each.name === machine)?.status ?? 'no node of that name';
  return {
    what: `node ${machine} to be ${state}`,
    holds: () => found() === state,
    found,
    stuck: () => neverNode(swarm, machine, state),
  };
}

function tasks([name = '', count = '', on, ...rest]: readonly string[], session: Session): Condition {
  const usage = 'tasks SERVICE COUNT [NODE]';
  refuseMore(rest, usage);
  checkCount(count, usage);
  const machine = on === undefined ? undefined : session.machine(on);
  const running = () =>
    session.lab.running(name).filter((task) => machine === undefined || task.node === machine).length;
  return ofService(name, session, {
    what: `${count} tasks of ${name} to run${machine === undefined ? '' : ` on ${machine}`}`,
    holds: () => running() === Number(count),
    found: () => String(running()),
  });
}

function update([name = '', word = '', ...rest]: readonly string[], session: Session): Condition {
  const usage = 'update SERVICE STATE';
  refuseMore(rest, usage);
  const wanted = oneOf([...updateStates, 'ended'], word, usage);
  const state = () => session.lab.updateStatus(name)?.state;
  const isOver = () => {
    const now = state();
    return now !== undefined && now !== 'updating' && now !== 'rollback_started';
  };
  return ofService(name, session, {
    what: `the update of ${name} to ${wanted === 'ended' ? 'end' : `be ${wanted}`}`,
    holds: wanted === 'ended' ? isOver : () => state() === wanted,
    found: () => state() ?? 'none',
    never: () => neverBecomes(session.lab.inspect(name), wanted),
    stuck: () => neverAgain(state(), wanted),
  });
}

function failed([name = '', ...rest]: readonly string[], session: Session): Condition {
  refuseMore(rest, 'failed SERVICE');
  const hasFailed = ({ state }: TaskView) => state === 'failed' || state === 'rejected';
  return ofService(name, session, {
    what: `a task of ${name} to fail`,
    holds: () => session.lab.tasks(name).some(hasFailed),
    found: () => {
      const bad = session.lab.tasks(name).find(hasFailed);
      return bad === undefined ? 'that none has' : `${bad.name}: ${bad.error}`;
    },
  });
}

function image([name = '', wanted = '', ...rest]: readonly string[], session: Session): Condition {
  const usage = 'image SERVICE IMAGE';
  refuseMore(rest, usage);
  if (wanted === '') throw new ScenarioFailure(`${usage}: an image is missing`);
  const { lab } = session;
  const images = () => [...new Set(lab.running(name).map((task) => task.image))];
  return ofService(name, session, {
    what: `all tasks of ${name} to run ${wanted}`,
    holds: () => images().join() === wanted,
    found: () => images().join(' and ') || 'no task that runs',
    stuck: () => {
      const { spec, updateStatus } = lab.inspect(name);
      const now = updateStatus?.state;
      const asked = spec.task.container.image;
      const isUnderWay = now === 'updating' || now === 'rollback_started';
      const meant = lab.tasks(name).filter(({ desired }) => desired === 'ready' || desired === 'running');
      // The tasks that an update has made before its pause still start.
      if (meant.length > 0 && meant.every((task) => task.image === wanted)) return undefined;
      if (asked !== wanted && !isUnderWay) return `it is to run ${asked}`;
      return now === 'paused' || now === 'rollback_paused' ? `its update is ${now}` : undefined;
    },
  });
}

function managers([count = '', ...rest]: readonly string[], session: Session): Condition {
  const usage = 'managers COUNT';
  refuseMore(rest, usage);
  checkCount(count, usage);
  const { lab, swarm } = session;
  const found = () => String(lab.managers().length);
  return {
    what: `${count} managers to run`,
    holds: () => found() === count,
    found,
    stuck: () => (areRolesChanging(swarm) ? undefined : `${found()} run`),
  };
}

/** A condition of one service: it ends with the service, and nothing comes of it while nobody leads. */
function ofService(
  name: string,
  session: Session,
  condition: Omit<Condition, 'stuck'> & Partial<Condition>,
): Condition {
  checkService(name, session);
  return {
    ...condition,
    never: () => neverThere(name, session) ?? condition.never?.(),
    stuck: () => neverLed(session.swarm) ?? condition.stuck?.(),
  };
}

function neverThere(name: string, { swarm }: Session): string | undefined {
  const state = swarm.state();
  const isGone = state !== undefined && state.findByName('service', name) === undefined;
  return isGone ? `${name} was removed` : undefined;
}

/** @throws ScenarioFailure when a manager knows that there is no such service */
function checkService(name: string, session: Session): void {
  if (neverThere(name, session) === undefined) return;
  throw new ScenarioFailure(`there is no service ${name}: \`docker service ls\` lists them`);
}

/** @throws ScenarioFailure @param usage what follows the command */
function checkCount(word: string, usage: string): void {
  if (!isWhole(word))
    throw new ScenarioFailure(`${usage}: a count is a whole number, not ${JSON.stringify(word)}`);
}

/** @throws ScenarioFailure for a word that is no state @param usage what follows the command */
function oneOf<S extends string>(states: readonly S[], word: string, usage: string): S {
  const found = states.find((state) => state === word);
  if (found !== undefined) return found;
  throw new ScenarioFailure(`${usage}: a state is one of ${states.join(', ')}, not ${JSON.stringify(word)}`);
}

/** @throws ScenarioFailure when there are words left over */
export function refuseMore(rest: readonly string[], usage: string): void {
  if (rest.length > 0)
    throw new ScenarioFailure(`${usage}: nothing follows that, but there is ${rest.join(' ')}`);
}
