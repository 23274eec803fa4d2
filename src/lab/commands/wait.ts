// `lab wait`: advances virtual time by a duration, to a moment, or until a condition is true.

import { atLeast } from '../../simulation/docker/command-line/command.ts';
import type { Fiber } from '../../simulation/engine/fiber.ts';
import { second } from '../../simulation/model/duration.ts';
import { MalformedCondition, ScenarioFailure, WaitFailure } from '../base/failure.ts';
import { duration } from '../base/validate.ts';
import { waitForCondition } from '../operations/conditions.ts';
import { conditionHelp, rejectExtra } from '../properties/conditions/parse.ts';
import type { LabCall, LabCommand } from './command.ts';
import { limitOf } from './command.ts';
import { time } from './flag-types.ts';

export const wait = {
  name: 'wait',
  usage: "DURATION | to TIME | until 'COMMAND' | CONDITION",
  short: 'Advance virtual time by a duration, or until a condition is true',
  long: `A duration is like 10s, 1m30s or 500ms. \`to\` waits until virtual time reaches TIME, or returns at once if it has passed.
\`until\` runs a read-only command line after each change, hides its output, and returns when it succeeds:
\`lab wait until 'docker service ps web | grep Rejected'\`.

A wait for a condition fails at the timeout, or as soon as the condition can no longer become true.

${conditionHelp}`,
  arity: atLeast(1),
  flags: [{ name: 'timeout', kind: time, usage: 'Maximum virtual time to wait', defaultValue: '5m' }],
  run: (call) => waitFor(call),
} as const satisfies LabCommand;

function* waitFor(call: LabCall): Fiber<void> {
  const [what = '', ...rest] = call.args;
  const { session, terminal } = call;
  const { world } = session.swarm;
  // A service's name may start with a digit too.
  if (/^\d/.test(what) && !/\.(?:running|success)\b| (?:responds|keeps)\b/.test(call.args.join(' '))) {
    rejectExtra(rest, 'DURATION');
    const deadline = world.now + duration('a duration is like 10s', what);
    yield { until: terminal.interrupted, deadline };
  } else if (what === 'to') yield* waitTo(call, rest);
  else if (what === 'until') yield* untilCommand(call, rest);
  else yield* waitForCondition(session, call.args, limitOf(call));
}

/** Returns after all events of that microsecond have run, which is also when a plan line would start. */
function* waitTo({ session, terminal }: LabCall, [time = '', ...more]: readonly string[]): Fiber<void> {
  rejectExtra(more, 'to TIME');
  const moment = duration('to TIME, such as 1m30s', time);
  const { world } = session.swarm;
  if (world.now > moment) return;
  yield { until: terminal.interrupted, deadline: moment };
  const isOver = () => (world.nextAt ?? Number.POSITIVE_INFINITY) > moment || terminal.interrupted();
  yield { until: isOver, deadline: Number.POSITIVE_INFINITY };
}

/** The polling interval when nothing in the swarm changes: a program can start responding without any event. */
const pollInterval = second;

function* untilCommand(
  { attempt, flags, session, terminal }: LabCall,
  words: readonly string[],
): Fiber<void> {
  const [line = '', ...more] = words;
  if (line.trim() === '' || more.length > 0) {
    const example = `until 'COMMAND': a command line in quotes, as in \`lab wait until 'docker service ps web | grep Failed'\``;
    throw new MalformedCondition(example);
  }
  const { swarm } = session;
  const timeout = flags.text('timeout');
  const deadline = swarm.world.now + duration('--timeout', timeout);
  for (;;) {
    const { changes } = swarm;
    const { status, errorText, isFatal } = yield* attempt(line, deadline);
    if (status === 0) session.onWaitMet?.(`\`${line}\` to succeed`);
    if (status === 0 || terminal.interrupted()) return;
    if (isFatal) throw new ScenarioFailure(errorText);
    const next = Math.min(swarm.world.now + pollInterval, deadline);
    yield { until: () => swarm.changes !== changes || terminal.interrupted(), deadline: next };
    if (swarm.world.now >= deadline)
      throw new WaitFailure(
        session.inspector.time,
        `\`${line}\` to succeed`,
        timeout,
        errorText || `its exit code is ${status}`,
      );
  }
}
