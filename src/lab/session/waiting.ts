// Describes why commands such as `docker service update` are still waiting for a service to converge, and finds
// those that can never end. The text appears in `lab explain`, and in the error for a timeout or a run limit.

import type { Swarm } from '../../simulation/cluster/swarm.ts';
import { second } from '../../simulation/model/duration.ts';
import { type Catalogue, english } from '../explain/catalogue/english.ts';
import { render } from '../explain/catalogue/message.ts';
import { waitText } from '../explain/cause-text.ts';
import { causeOf } from '../observe/cause/cause-of.ts';
import { senderLine } from '../observe/cause/sender.ts';
import { EndlessWaits } from '../observe/endless-wait.ts';
import type { Session } from './session.ts';

/**
 * Returns one sentence for each waiting command.
 * @param service unless empty, selects the commands that wait for this service
 */
export function waitingTexts(
  { commands, swarm }: Session,
  catalogue: Catalogue = english,
  service = '',
): readonly string[] {
  return commands.waiting
    .filter((command) => service === '' || command.service === service)
    .map((command) => {
      const hosts = command.lostNodes.map(
        (id) => swarm.state()?.get('node', id)?.description?.hostname ?? id,
      );
      return render(waitText(command, hosts, causeOf(swarm, { service: command.service })), catalogue);
    });
}

/** The reason for which a run was stopped, and then what its commands were waiting for. */
export function withWaits(reason: string, session: Session): string {
  const waits = waitingTexts(session);
  return waits.length === 0 ? reason : [`${reason}.`, ...waits].join(' ');
}

/** Whether no background job, `timeout` or schedule of faults runs beside this many waiting commands. */
function areAlone({ fibers, properties }: Session, commands: number): boolean {
  return fibers.size - properties.fiberCount === commands;
}

/**
 * As `areAlone`, for a wait that asks after every event. A background job is visible only while it waits, so the
 * result is true only after some time has passed: by then, such a job would have begun its next command.
 * @param hasJobs false if no such job can exist
 */
export function watchIsAlone(session: Session, commands: number, hasJobs = false): () => boolean {
  let since = hasJobs ? undefined : -1;
  return () => {
    const { now } = session.swarm.world;
    since = areAlone(session, commands) ? (since ?? now) : undefined;
    return since !== undefined && since < now;
  };
}

const checkInterval = 10 * second;
const observers = new WeakMap<Swarm, EndlessWaits>();

/**
 * For the loop that advances time while a workload waits.
 * @param horizon the virtual time at which the run ends anyway
 * @returns a function to call at each step. It says why the waiting commands can never end, as soon as that is certain
 */
export function watchForEndlessWait(session: Session, horizon: number): () => string | undefined {
  let checkedAt = session.swarm.world.now;
  let previous: readonly unknown[] = [];
  return () => {
    const { swarm, commands, properties } = session;
    // The time of a new world starts again.
    if (Math.abs(swarm.world.now - checkedAt) < checkInterval) return undefined;
    checkedAt = swarm.world.now;
    const { waiters } = commands;
    const isSameWait = waiters.every((each) => previous.includes(each));
    previous = areAlone(session, waiters.length) ? waiters : [];
    if (previous.length === 0) return undefined;
    const observer = observers.get(swarm) ?? new EndlessWaits(swarm);
    observers.set(swarm, observer);
    if (!isSameWait) observer.restart();
    const isEndless = observer.areEndless(
      waiters.map(({ awaited }) => awaited),
      horizon,
    );
    // A property that is about to be violated gets its verdict first.
    if (!isEndless || properties.inForce.some(({ monitor }) => monitor.deadline < horizon)) return undefined;
    const attached = waiters.find(({ awaited }) => awaited === undefined);
    return attached === undefined
      ? 'stopped: the command can never end'
      : `stopped: \`${senderLine(attached.sender)}\` can never end, because its container keeps running; add --detach`;
  };
}
