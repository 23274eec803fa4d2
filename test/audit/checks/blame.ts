// Checks whom an explanation blames, by repeating the incident without a step, and with that step alone.

import type { ExplanationLink } from '../../../src/lab/explain/explanation.ts';
import { second } from '../../../src/simulation/model/duration.ts';
import { secondsDown } from '../experiments.ts';
import { type Step, stepsBegin } from '../incident.ts';
import { pollSeconds, type Snapshot } from '../polling.ts';
import type { Audit } from './phases.ts';

const serving = { condition: 'serves', rules: 'verdict' } as const;
/** A difference of this many seconds is no matter of timing. */
const clearSeconds = 3;

/** The steps that are the roots of a chain. A repair, or a second command, counts for its step. */
export function blamedSteps(steps: readonly Step[], chain: readonly ExplanationLink[]): readonly Step[] {
  const roots = chain.filter(({ root }) => root === 'fault' || root === 'command');
  return steps.filter((step) =>
    roots.some(({ at, sentence, facts: { command } }) => {
      if ('commands' in step) return step.commands.some(([, line]) => String(command).endsWith(line));
      const { start, duration = 0, kind, targets } = step.fault;
      const since = (at - start) / second - stepsBegin;
      // A link at the moment of a repair is that of another fault, if one begins then.
      const isShared = steps.some((other) => 'fault' in other && other.fault.start === start + duration);
      // An orderly stop takes a while, and the commands of a drain do not name their node.
      const isInTime = ['reboot', 'daemon-restart'].includes(kind)
        ? since > -0.2 && since < 60
        : [0, isShared ? 0 : duration / second].some((time) => Math.abs(since - time) < 0.1);
      const isNamed = kind === 'drain' || targets.some((name) => sentence.includes(name));
      return command === undefined && isInTime && isNamed;
    }),
  );
}

/** How web has fared, in numbers that do not depend on the timing of an undisturbed run. */
function harmOf(snapshots: readonly Snapshot[]) {
  const countOf = ({ containers }: Snapshot) => containers.filter(({ serves }) => serves).length;
  const [first, last] = [snapshots[0], snapshots.at(-1)];
  const usual = first ? countOf(first) : 0;
  const seconds = (test: (state: Snapshot) => boolean) =>
    snapshots.filter((state) => !state.isExtra && test(state)).length * pollSeconds;
  const hosts = ({ tasks }: Snapshot) =>
    tasks.filter(({ desired }) => desired === 'running').map(({ machine }) => machine);
  return {
    down: seconds((state) => countOf(state) === 0),
    short: seconds((state) => countOf(state) !== usual),
    unreachable: seconds((state) =>
      state.machines.some(
        ({ name, isCut, hasClosedPort }) => hasClosedPort || (isCut && hosts(state).includes(name)),
      ),
    ),
    tasks: new Set(snapshots.flatMap(({ tasks }) => tasks.map(({ id }) => id))).size,
    end: JSON.stringify([
      snapshots.some((state) => countOf(state) === 0),
      last?.hasQuorum,
      last?.update,
      last && hosts(last).toSorted(),
    ]),
  };
}

function differ(one: ReturnType<typeof harmOf>, other: ReturnType<typeof harmOf>): boolean {
  return (
    (['down', 'short', 'unreachable'] as const).some(
      (key) => Math.abs(one[key] - other[key]) >= clearSeconds,
    ) ||
    one.tasks !== other.tasks ||
    one.end !== other.end
  );
}

/**
 * Each blamed step must make a difference: without it, or alone.
 * @param outageFrom set if the blame is for the outage that begins at that second
 */
export async function checkBlame(
  { incident, experiments, findings }: Audit,
  blamed: readonly Step[],
  snapshots: readonly Snapshot[],
  outageFrom: number | undefined,
) {
  const until = Math.ceil((snapshots.at(-1)?.at ?? 0) - stepsBegin);
  const run = (steps: readonly Step[]) => experiments.snapshotsOf({ ...incident, steps }, until);
  const others = (some: readonly Step[]) => incident.steps.filter((step) => !some.includes(step));
  for (const step of blamed) {
    const matters =
      differ(harmOf(snapshots), harmOf(await run(others([step])))) ||
      differ(harmOf(await run([step])), harmOf(await run([])));
    findings.check('blame', matters, `${JSON.stringify(step)} makes no difference to web`);
  }
  if (outageFrom === undefined || blamed.length === 0) return;
  const down = (states: readonly Snapshot[]) => secondsDown(incident, serving, states, outageFrom);
  const [real, without] = [down(snapshots), down(await run(others(blamed)))];
  // If two faults hit one machine, either may be enough for the whole outage.
  const isEnough = async () => Math.abs(down(await run(blamed)) - real) < clearSeconds;
  findings.check(
    'necessity',
    real - without >= Math.min(clearSeconds, real / 2) || (await isEnough()),
    `without the blamed steps, the outage still takes ${without} of ${real} s`,
  );
}
