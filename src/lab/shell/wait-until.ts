// Runs the command line of `lab wait until` in a subshell that prints nothing and cannot change the swarm.

import type { Fiber } from '../../simulation/engine/fiber.ts';
import { evaluateText, startShell } from '../bash/lifecycle.ts';
import { until } from '../bash/processes.ts';
import type { Shell, System } from '../bash/shell.ts';
import { Capture, TextInput } from '../bash/streams.ts';
import { parseScript } from '../bash/syntax.ts';
import type { Session } from '../session/session.ts';
import type { Attempt } from '../session/terminal.ts';

/** The statuses of bash for a command that is not executable or not found. */
const noCommand: ReadonlySet<number | undefined> = new Set([126, 127]);

/** Runs a line until it ends or `deadline` is reached. */
export function* attempt(line: string, deadline: number, shell: Shell, session: Session): Fiber<Attempt> {
  const { error } = parseScript(line);
  if (error !== undefined) return { status: 2, errorText: error.message, isFatal: true };
  let rejection: string | undefined;
  const system: System = {
    ...shell.system,
    rejectWrite: (reason: string) => {
      rejection = reason;
    },
  };
  const stderr = new Capture();
  const descriptors = shell.descriptors.copy();
  descriptors.set(0, new TextInput(''));
  descriptors.set(1, new Capture());
  descriptors.set(2, stderr);
  const child = startShell(shell, (inner) => evaluateText(inner, line), { descriptors, system });
  const isOver = () => child.status !== undefined || rejection !== undefined;
  // The world polls its fibers only when time advances, so wake this one as soon as the line ends.
  const waker = system.processes.start(function* () {
    yield until(isOver);
    session.fibers.poll();
    return 0;
  });
  try {
    // A line that takes no time may finish even if the deadline has passed.
    yield { until: isOver, deadline: Math.max(deadline, session.swarm.world.now + 1) };
  } finally {
    child.kill('KILL');
    waker.kill('KILL');
  }
  const complaint = rejection ?? stderr.text.trim().split('\n').at(-1) ?? '';
  const isHopeless = rejection !== undefined || noCommand.has(child.status);
  return { status: child.status ?? 1, errorText: complaint, isFatal: isHopeless };
}
