// Checks the forecast of an explanation against a copy of the world that is polled while it runs ahead.

import type { future } from '../../../src/lab/explain/catalogue/en/future.ts';
import type { Message } from '../../../src/lab/explain/catalogue/message.ts';
import { SwarmView } from '../../../src/simulation/cluster/swarm-view.ts';
import type { SwarmWorld } from '../../../src/simulation/cluster/types.ts';
import { minute, second } from '../../../src/simulation/model/duration.ts';
import type { Findings, Unchecked } from '../findings.ts';
import { between, poll, type Snapshot } from '../polling.ts';

/** A message, and all messages inside it. */
export function messagesIn(value: unknown): readonly Message[] {
  if (Array.isArray(value)) return value.flatMap(messagesIn);
  return isMessage(value) ? [value, ...messagesIn(value.args)] : [];
}

function isMessage(value: unknown): value is Message {
  return typeof value === 'object' && value !== null && 'id' in value && 'args' in value;
}

/** @param states those of the whole future, or for the clause of an `inTime`, those around that time */
type Check = (args: readonly unknown[], states: readonly Snapshot[], viewOf: View) => boolean;

/** What stays the same if nothing happens to the subject. */
export type View = (state: Snapshot) => unknown;

const inSomeState =
  (test: (args: readonly unknown[], state: Snapshot) => boolean): Check =>
  (args, states) =>
    states.some((state) => test(args, state));

const hasTask = (...wanted: string[]) =>
  inSomeState(([name, host], { tasks }) =>
    tasks.some(
      (task) =>
        task.name === name && (host ?? task.machine) === task.machine && wanted.includes(task.state ?? ''),
    ),
  );

const startsContainer: Check = ([name, host], states) => {
  const isHealthyIn = ({ containers }: Snapshot) =>
    containers.some(
      ({ machine, service, slot, isHealthy }) =>
        machine === host &&
        isHealthy &&
        [`${service}.${slot}`, `${service}.${machine}`].includes(String(name)),
    );
  return states.some(isHealthyIn) && !states.every(isHealthyIn);
};

const whatClientsSee: View = ({ containers, update }) => [
  update,
  containers.flatMap(({ taskId, runs, serves }) => (runs ? [taskId, serves] : [])),
];

const isQuiet: Check = (_, states, viewOf) =>
  new Set(states.map((state) => JSON.stringify(viewOf(state)))).size === 1;

const forecasts: Readonly<Record<keyof typeof future, Check | Unchecked>> = {
  minutes: { unchecked: 'it is a part of a sentence' },
  nothingWithin: isQuiet,
  inTime: ([delay, clause], states, viewOf) => {
    const [{ id = '', args = [] } = {}] = messagesIn(clause);
    const at = (states[0]?.at ?? 0) + Number(messagesIn(delay)[0]?.args[0]) / second;
    return isTrue(id, args, between(states, at - 0.3, at + 0.6), viewOf);
  },
  stillLooping: ([name, looping], states) => {
    // Each of those slots has had a task end since the question.
    const ended = ({ tasks }: Snapshot) =>
      tasks.filter(({ state }) => ['failed', 'rejected', 'complete'].includes(state ?? ''));
    const known = new Set(
      states
        .slice(0, 1)
        .flatMap(ended)
        .map(({ id }) => id),
    );
    const later = states
      .flatMap(ended)
      .filter((task) => !known.has(task.id) && task.name.startsWith(`${name}.`));
    return new Set(later.map((task) => task.name)).size >= Number(looping);
  },
  afterTime: ([, summary], states, viewOf) => {
    const [{ id = '', args = [] } = {}] = messagesIn(summary);
    if (id === 'stillLooping') return isTrue(id, args, states, viewOf);
    const [name, running] = args;
    return states
      .slice(-2)
      .some(
        ({ containers }) =>
          containers.filter((each) => each.isHealthy && each.service === name).length === running,
      );
  },
  keepsChanging: (args, states, viewOf) =>
    !isQuiet(args, states, viewOf) ||
    new Set(states.map(({ tasks }) => String(tasks.map(({ id }) => id)))).size > 1,
  willStartEngine: inSomeState(([host], { machines }) =>
    machines.some(({ name, hasEngine }) => name === host && hasEngine),
  ),
  willLead: inSomeState(([host], { elected }) => elected.includes(String(host))),
  willStepDown: inSomeState(([host], { elected }) => !elected.includes(String(host))),
  willMarkNode: ([host, state], states) =>
    states
      .slice(1)
      .flatMap(({ listedNodes }, i) => listedNodes.filter((entry) => !states[i]?.listedNodes.includes(entry)))
      .some((entry) => entry.endsWith(` ${host} ${messagesIn(state)[0]?.args[0]}`)),
  willFindNoNode: hasTask('pending'),
  // The managers may not hear of the start. After two forced new clusters, the polls show the tasks of only one of them.
  willRun: (args, states, viewOf) =>
    hasTask('running', 'failed', 'complete')(args, states, viewOf) || startsContainer(args, states, viewOf),
  willListen: inSomeState(([, host], { containers }) =>
    containers.some(({ machine, serves }) => machine === host && serves),
  ),
  willHang: inSomeState(([, host], { containers }) =>
    containers.some(({ machine, hangs }) => machine === host && hangs),
  ),
  willNotStart: hasTask('rejected', 'failed'),
  willExit: inSomeState(([name, host, code], { containers }) => {
    const [service, slot] = String(name).split('.');
    const own = containers.filter(
      (each) => each.machine === host && each.service === service && [each.slot, host].includes(slot),
    );
    return (
      own.some(({ phase, exitCode }) => phase === 'exited' && exitCode === code) ||
      !own.some(({ runs }) => runs)
    );
  }),
  willUpdate: inSomeState(
    ([, state], { update }) => update === state || (state === 'rollback_started' && update !== 'updating'),
  ),
};

/** Any other message is the reason why the subject stays as it is, or a general remark. */
function isTrue(id: string, args: readonly unknown[], states: readonly Snapshot[], viewOf: View): boolean {
  const check = Object.entries(forecasts).find(([key]) => key === id)?.[1];
  return typeof check !== 'function' || check(args, states, viewOf);
}

function sentencesIn(message: Message): readonly Message[] {
  return message.id === 'sentences' ? message.args.flat().filter(isMessage).flatMap(sentencesIn) : [message];
}

/** The polls of a copy of the world, a little longer than a forecast. */
export function futureOf(world: SwarmWorld, service?: string): readonly Snapshot[] {
  const copy = world.fork();
  const states = poll(SwarmView.of(copy), copy.now / second, service);
  copy.runUntil(copy.now + 3 * minute + second);
  return states;
}

export function checkForecast(
  findings: Findings,
  next: Message,
  states: readonly Snapshot[],
  viewOf = whatClientsSee,
): void {
  const upToEnd = between(states, 0, (states[0]?.at ?? 0) + (3 * minute) / second + 0.001);
  const sentences = sentencesIn(next);
  // Without a change to report, the first sentence says in some way that nothing happens.
  if (sentences[0]?.id !== 'inTime')
    findings.check(
      'forecast nothing changes',
      isQuiet([], upToEnd, viewOf),
      'it changes within three minutes',
    );
  for (const { id, args } of sentences.filter((each) => each.id in forecasts && each.id !== 'nothingWithin'))
    findings.check(
      `forecast ${id}`,
      isTrue(id, args, id === 'afterTime' ? upToEnd : states, viewOf),
      JSON.stringify(args),
    );
}
