// What can be promised of a swarm, and how it is found out whether it is so. The truth counts, not what the managers believe.

import { managersPort } from '../../cluster/ports.ts';
import type { Swarm } from '../../cluster/swarm.ts';
import { type Fiber, sleepUntil } from '../../engine/fiber.ts';
import { second } from '../../model/duration.ts';
import type { PortConfig } from '../../model/spec.ts';
import { type Condition, conditionOf, isCondition } from '../commands/conditions.ts';
import { ScenarioFailure } from '../failure.ts';
import { atChanges, isAbleToVote, neverLed, whatIsLacking } from '../in-vain.ts';
import type { Session } from '../session.ts';
import { allAtRest, allBack, patience, promiseExamples } from './promised.ts';
import { whatIsWrong } from './rest.ts';
import { RunningContainers } from './running.ts';

/** Something that is so, or is not, at each moment of a session. */
export interface Kept {
  /** Asked after every event: cheap, and free of effects. */
  readonly holds: () => boolean;
  /** How it is while it does not hold. */
  readonly found: () => string;
  /** What `lab explain` tells about when it is broken. */
  readonly subject: string;
  /** How long it may not be so where the promise does not say it, microseconds; default: not at all. */
  readonly within?: number;
  /** What must go on beside it to find it out, such as a client that asks. */
  readonly beside?: Fiber<void>;
}

/** @param what a promise without the words around it @throws ScenarioFailure for what cannot be promised */
export function keptBy(what: string, session: Session): Kept {
  const [, counted, operator = '', number = ''] =
    /^([\w.-]+)\.running\s*(>=|<=|==?|>|<)\s*(\d+)$/.exec(what) ?? [];
  if (counted !== undefined) return running(counted, operator, Number(number), session);
  const [, asked] = /^([\w.-]+) answers$/.exec(what) ?? [];
  if (asked !== undefined) return answers(asked, session);
  const [, keeper] = /^([\w.-]+) keeps its data$/.exec(what) ?? [];
  if (keeper !== undefined) return keepsData(keeper, session);
  if (what === 'commands are taken') return commands(session);
  if (what === allBack) return back(session);
  if (what === allAtRest) return rest(session);
  const words = what.split(/\s+/);
  if (isCondition(words[0] ?? '')) return expected(words, session);
  throw new ScenarioFailure(`nothing is promised by ${JSON.stringify(what)}: say ${promiseExamples}`);
}

const compare: ReadonlyMap<string, (found: number, wanted: number) => boolean> = new Map([
  ['>=', (found: number, wanted: number) => found >= wanted],
  ['<=', (found: number, wanted: number) => found <= wanted],
  ['>', (found: number, wanted: number) => found > wanted],
  ['<', (found: number, wanted: number) => found < wanted],
  ['=', (found: number, wanted: number) => found === wanted],
  ['==', (found: number, wanted: number) => found === wanted],
]);

function running(service: string, operator: string, wanted: number, { swarm }: Session): Kept {
  const containers = new RunningContainers(swarm, service);
  const isSo = compare.get(operator) ?? (() => false);
  return {
    holds: () => isSo(containers.count, wanted),
    found: () => `${containers.count} of ${service} ${containers.count === 1 ? 'runs' : 'run'}`,
    subject: service,
  };
}

/** Somebody outside asks once a second, each time another machine that is on. */
function answers(service: string, session: Session): Kept {
  const { swarm, outside } = session;
  const containers = new RunningContainers(swarm, service);
  let error = 'nobody has asked yet';
  function* client(): Fiber<void> {
    let ports: readonly PortConfig[] = [];
    for (let turn = 0; ; turn++) {
      const next = swarm.world.now + second;
      // Services answer without managers, and the client still knows where.
      const state = swarm.state();
      if (state !== undefined) ports = state.findByName('service', service)?.endpoint?.ports ?? [];
      const to = addressOf(ports, containers, turn, swarm);
      if (to === undefined) error = `${service} publishes no port, so nobody outside can ask it`;
      else {
        const replyTo = outside.send(to, {});
        yield { until: () => replyTo() !== undefined, deadline: Number.POSITIVE_INFINITY };
        error = replyTo()?.error ?? '';
      }
      yield* sleepUntil(next);
    }
  }
  return {
    holds: () => error === '',
    found: () => error,
    subject: service,
    within: patience.answers,
    beside: client(),
  };
}

/** Where a client finds a service: at any machine, or at one with a container of it if the port is the machine's own. */
function addressOf(
  ports: readonly PortConfig[],
  containers: RunningContainers,
  turn: number,
  swarm: Swarm,
): string | undefined {
  const { machines, world } = swarm;
  const port = ports.find(({ protocol, publishedPort }) => protocol === 'tcp' && publishedPort > 0);
  if (port === undefined) return undefined;
  const hosts =
    port.publishMode === 'host'
      ? containers.list.map(({ machine }) => machine)
      : machines.map(({ name }) => name);
  const able = hosts.filter((host) => world.isUp(host) && !world.isPaused(host));
  const host = able[turn % Math.max(1, able.length)] ?? machines[0]?.name;
  return host === undefined ? undefined : `${host}:${port.publishedPort}`;
}

/**
 * The first container of each task's slot marks its volumes, as a program writes its data; every later one must find the marks. Data that a
 * volume plugin keeps elsewhere goes along with the task, which the lab does not show.
 */
function keepsData(service: string, session: Session): Kept {
  const { swarm } = session;
  const containers = new RunningContainers(swarm, service);
  const marked = new Set<string>();
  const lost = new Map<string, string>();
  function* guard(): Fiber<void> {
    for (;;) {
      lost.clear();
      for (const { task, machine, mounts } of containers.list) {
        for (const { type, source, target, driver } of mounts) {
          if (type !== 'volume' || (driver !== '' && driver !== 'local')) continue;
          const key = `promised/${task}:${target}`;
          if (swarm.memoryOf(machine)?.volumes.get(source)?.has(key) === true) continue;
          if (marked.has(key))
            lost.set(key, `${task} on ${machine} has nothing in ${target} of what was written there`);
          else {
            marked.add(key);
            if (source !== '')
              swarm.order(machine, { kind: 'node.write', volume: source, key, value: 'kept' });
          }
        }
      }
      const { changes } = containers;
      yield { until: () => containers.changes !== changes, deadline: Number.POSITIVE_INFINITY };
    }
  }
  return {
    holds: () => marked.size > 0 && lost.size === 0,
    found: () => [...lost.values()][0] ?? `no container of ${service} with a volume has run`,
    subject: service,
    beside: guard(),
  };
}

function commands({ swarm }: Session): Kept {
  const why = atChanges(swarm, () => neverLed(swarm) ?? whyNoMajority(swarm));
  return {
    holds: () => why() === undefined,
    found: () => why() ?? 'a manager leads',
    subject: 'leader',
    within: patience.commands,
  };
}

/** A leader that is cut off or frozen commits nothing, long before it gives up. */
function whyNoMajority(swarm: Swarm): string | undefined {
  const { world } = swarm;
  const leader = swarm.leader();
  if (leader === undefined) return 'no manager leads';
  if (world.isPaused(leader)) return `${leader} leads and is frozen`;
  const arrives = (from: string, to: string): boolean =>
    !world.isCut(from, to) && !world.isClosed(to, managersPort);
  const members = [...(swarm.managerOf(leader)?.members.values() ?? [])];
  const reached = members.filter(
    ({ host }) =>
      host === leader || (isAbleToVote(swarm, host) && arrives(leader, host) && arrives(host, leader)),
  ).length;
  const needed = Math.floor(members.length / 2) + 1;
  if (reached >= needed) return undefined;
  return `${leader} leads and reaches ${reached} of ${members.length} managers, and ${needed} are needed`;
}

function back({ lab, swarm }: Session): Kept {
  const lacking = () => whatIsLacking(swarm, undefined, (name) => lab.converged(name));
  return {
    holds: () => lab.leader() !== undefined && lab.converged(),
    found: () => lacking() ?? 'not every service has what it asks for',
    subject: 'last',
  };
}

/** Whoever asks for what cannot be, such as more copies than there is room for, is not waited for. */
function rest({ swarm }: Session): Kept {
  // It looks at everything, so once in a virtual second is often enough.
  let look = { at: Number.NEGATIVE_INFINITY, found: '' };
  const found = (): string => {
    const { now } = swarm.world;
    if (now >= look.at + second) look = { at: now, found: whatIsWrong(swarm) ?? '' };
    return look.found;
  };
  return { holds: () => found() === '', found, subject: 'last', within: patience.rest };
}

/** What `lab expect` knows; a service that it is about may come later. */
function expected(words: readonly string[], session: Session): Kept {
  let why = '';
  const look = <R>(tell: (condition: Condition) => R, instead: R): R => {
    try {
      return tell(conditionOf(words, session, 'promise'));
    } catch (error) {
      if (!(error instanceof ScenarioFailure)) throw error;
      why = error.message;
      return instead;
    }
  };
  const { swarm } = session;
  return {
    holds: atChanges(swarm, () => look(({ holds }) => holds(), false)),
    found: () => look(({ found }) => `found ${found()}`, why),
    subject: words[1] ?? 'leader',
  };
}
