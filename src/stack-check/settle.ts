// Waits until the services of a swarm are at rest, or until it is plain that some never will be. Part of the rim: waits for the terminals.

import { parseDuration, second } from '../model/duration.ts';
import { TaskState } from '../model/state.ts';
import type { Session } from '../session/session.ts';
import type { Terminals } from '../shell/terminals.ts';
import { writeMarks } from './containers.ts';
import { Observer } from './observer.ts';
import { type Base, calm, watching } from './run-trial.ts';
import type { Member } from './services.ts';

/** A service that does not come up, and what docker says of it; empty when it says nothing. */
export interface Lacking {
  readonly member: Member;
  readonly why: string;
}

export interface Settled extends Base {
  /** Seconds until everything ran and answered, or until it was plain that it never will. */
  readonly after: number;
  readonly lacking: readonly Lacking[];
}

/** What is not up after so long does not come up. */
export const longest = 900 * second;
/** Of a service that starts again and again, so many ends of its tasks tell enough. */
const enoughEnds = 4;
/** So long managers take to notice that a machine is gone, and a little more. */
const notice = 30;

/** @param members the services as they are now: where they run changes until they are at rest */
export async function settled(
  session: Session,
  terminals: Terminals,
  members: () => readonly Member[],
): Promise<Settled> {
  const { swarm } = session;
  const { world } = swarm;
  const began = world.now;
  const begun = members();
  const machines = swarm.machines.map(({ name }) => name);
  const observer = new Observer(session, begun, [], machines);
  const task = session.fibers.start(watching(observer, session));
  const patience = patienceFor(begun);
  const isHopeless = (): boolean => {
    const waiting = begun.filter(({ fullName }) => !session.lab.converged(fullName));
    return waiting.length > 0 && waiting.every(({ id }) => hasFailed(session, id));
  };
  const isDecided = (): boolean =>
    observer.rested >= calm || observer.still > patience * second || isHopeless();
  await terminals.advance(began + longest, () => !isDecided());
  task.cancel();
  const after = (world.now - began) / second;
  const all = members();
  const up = all.filter(({ fullName }) => session.lab.converged(fullName));
  const lacking = all.filter((member) => !up.includes(member));
  const marks = writeMarks(swarm, up);
  // The disks keep them a few milliseconds later.
  await terminals.advance(world.now + second, () => true);
  return {
    session,
    members: up,
    marks,
    patience,
    after,
    lacking: lacking.map((member) => ({ member, why: whyNot(session, member.id) })),
  };
}

/** Its tasks end again and again. */
function hasFailed({ swarm }: Session, id: string): boolean {
  const tasks = swarm.state()?.tasksOfService(id) ?? [];
  return tasks.filter(({ status }) => status.state > TaskState.Running).length >= enoughEnds;
}

function whyNot({ swarm }: Session, id: string): string {
  const tasks = swarm.state()?.tasksOfService(id) ?? [];
  return tasks.findLast(({ status }) => status.err !== '')?.status.err ?? '';
}

/** For so long nothing may change though something is to come: seconds. */
function patienceFor(members: readonly Member[]): number {
  const waits = members.flatMap(({ spec: { task, update }, nature }) => {
    const { healthCheck: check } = task.container;
    return [
      (update?.delay ?? 0) + (update?.monitor ?? 0),
      task.restart?.delay ?? 0,
      check === undefined
        ? 0
        : check.startPeriod + (check.interval + check.timeout) * Math.max(3, check.retries),
      parseDuration(nature.answersAfter),
    ];
  });
  return notice + Math.max(0, ...waits) / second;
}
