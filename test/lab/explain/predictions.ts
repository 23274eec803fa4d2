// Reads the `Next` of explanations as a user would, lets the original world go on, and reports what does not come true.

import type { Explanation } from '../../../src/lab/explain/explanation.ts';
import { managerOn, stateOf } from '../../../src/lab/explain/record.ts';
import type { SwarmWorld } from '../../../src/simulation/cluster/types.ts';
import { minute, second } from '../../../src/simulation/model/duration.ts';
import { TaskState } from '../../../src/simulation/model/state.ts';

type Test = (world: SwarmWorld, ...words: readonly string[]) => boolean;

function containersOn(world: SwarmWorld, host: string, name: string) {
  const memory = world.stateOf(host);
  const all = memory?.role === 'node' ? [...memory.daemon.containers.values()] : [];
  // The container of a global service has the ID of its node where the explanation has the name.
  const prefix = name.endsWith(`.${host}`) ? name.slice(0, -host.length) : `${name}.`;
  return all.filter(({ config }) => `${config.name}.`.startsWith(prefix));
}

function runningOf(world: SwarmWorld, name: string) {
  return world
    .hostNames()
    .flatMap((host) => (world.isPaused(host) ? [] : containersOn(world, host, name)))
    .filter(({ phase }) => phase === 'running');
}

function statesOf(world: SwarmWorld, host: string): readonly string[] {
  const nodes = stateOf(world)?.list('node') ?? [];
  return nodes.flatMap(({ description, status }) => (description?.hostname === host ? status.state : []));
}

function tasksOf(world: SwarmWorld, name: string) {
  return (
    stateOf(world)?.tasksOfService(
      stateOf(world)?.findByName('service', name.split('.')[0] ?? '')?.id ?? '',
    ) ?? []
  );
}

const updateStates: Readonly<Record<string, string>> = {
  'starts updating': 'updating',
  'pauses the update of': 'paused',
  'completes the update of': 'completed',
  'starts the rollback of': 'rollback_started',
  'pauses the rollback of': 'rollback_paused',
  'completes the rollback of': 'rollback_completed',
};

/** What is true right after each kind of change. The last test is that of the state before it. */
const changes: readonly (readonly [RegExp, after: Test, before?: Test])[] = [
  [/^the engine of (\S+) starts$/, (world, host) => world.isUp(host), (world, host) => !world.isUp(host)],
  [/^(\S+) becomes the leader$/, (world, host) => managerOn(world, host)?.raft.role === 'leader'],
  [/^(\S+) steps down/, (world, host) => managerOn(world, host)?.raft.role !== 'leader'],
  [
    /^the dispatcher marks (\S+) (\w+)$/,
    (world, host, state) => statesOf(world, host).includes(state),
    (world, host, state) => statesOf(world, host).some((each) => each !== state),
  ],
  [
    /^the scheduler finds no node for (\S+)$/,
    (world, name) =>
      tasksOf(world, name).some(({ status }) => status.state === TaskState.Pending && status.err !== ''),
  ],
  [
    /^(\S+) runs on (\S+)$/,
    (world, name, host) => containersOn(world, host, name).some(({ startedAt }) => startedAt > 0),
  ],
  [
    /^(\S+) fails to start on/,
    (world, name) =>
      tasksOf(world, name).some(
        ({ status: { state } }) => state === TaskState.Rejected || state === TaskState.Failed,
      ),
  ],
  [
    /^(\S+) exits on (\S+) with code (\d+)$/,
    (world, name, host, code) => {
      const all = containersOn(world, host, name);
      const hasExited = all.some(({ phase, exitCode }) => phase === 'exited' && exitCode === Number(code));
      return hasExited || all.every(({ phase }) => phase !== 'running');
    },
    (world, name, host) => containersOn(world, host, name).some(({ phase }) => phase === 'running'),
  ],
  [
    /^the updater (.+) (\S+)$/,
    (world, verb, name) =>
      stateOf(world)?.findByName('service', name)?.updateStatus?.state === updateStates[verb],
  ],
];

/** What `docker node ls`, `docker service inspect` and `docker ps` on every machine show of a subject. */
function lookAt(world: SwarmWorld, subject: string): string {
  if (subject === 'leader')
    return world
      .hostNames()
      .filter((host) => managerOn(world, host)?.raft.role === 'leader')
      .join();
  if (world.hostNames().includes(subject))
    return `${world.isUp(subject)} ${statesOf(world, subject).includes('down')}`;
  const update = stateOf(world)?.findByName('service', subject)?.updateStatus?.state;
  return `${update} ${runningOf(world, subject).map(({ id }) => id)}`;
}

interface Claim {
  readonly text: string;
  /** Called after every event. */
  watch(): void;
  isTrue(): boolean;
}

function claimsOf(world: SwarmWorld, { subject, next = '' }: Explanation): readonly Claim[] {
  const start = world.now;
  const about = (sentence: string): string => `${subject}: ${sentence}`;
  const timed = [...next.matchAll(/In (\d+\.\d) s, (.+?)\.(?= |$)/g)].map(
    ([text, seconds, clause = '']): Claim => {
      const [pattern, after, before] = changes.find(([each]) => each.test(clause)) ?? [];
      const words = pattern?.exec(clause)?.slice(1) ?? [];
      const at = start + Number(seconds) * second;
      let wasOtherwise = before?.(world, ...words) ?? true;
      let hasHappened = false;
      const watch = (): void => {
        if (world.now > at + second / 10 || world.now < at - 20 * second) return;
        hasHappened ||= wasOtherwise && world.now >= at - second / 10 && after?.(world, ...words) === true;
        wasOtherwise ||= before?.(world, ...words) === true;
      };
      return { text: about(text), watch, isTrue: () => hasHappened };
    },
  );
  const final = [...next.matchAll(/After 3 minutes, (\S+) runs (\d+) of/g)].map(
    ([text, name = '', count]): Claim => {
      const healthy = () =>
        runningOf(world, name).filter(
          ({ health, paused }) => paused === undefined && ['none', 'healthy'].includes(health.status),
        );
      return { text: about(text), watch: () => {}, isTrue: () => healthy().length === Number(count) };
    },
  );
  if (timed.length > 0 || /^Nothing changes in the next [\d.]+ s/.test(next)) return [...timed, ...final];
  const first = lookAt(world, subject);
  let [lookedAt, isSame] = [start, true];
  const watch = (): void => {
    if (world.now < lookedAt + second / 2) return;
    lookedAt = world.now;
    isSame &&= lookAt(world, subject) === first;
  };
  return [{ text: about(next), watch, isTrue: () => isSame }];
}

/** Advances `world` by three minutes. @returns the number of claims, and those that were false */
export function checkPredictions(world: SwarmWorld, explanations: readonly Explanation[]) {
  const claims = explanations.flatMap((explanation) => claimsOf(world, explanation));
  const end = world.now + 3 * minute;
  while (world.step(end)) for (const claim of claims) claim.watch();
  return { count: claims.length, wrong: claims.filter((claim) => !claim.isTrue()).map(({ text }) => text) };
}
