// A command line of the shell as a condition, for `lab wait until`: it runs in a copy of the shell that tells and changes nothing outside.

import { evaluateText, startShell } from '../bash/lifecycle.ts';
import { until } from '../bash/processes.ts';
import type { Shell } from '../bash/shell.ts';
import { Capture, TextInput } from '../bash/streams.ts';
import { read, SyntaxProblem } from '../bash/syntax.ts';
import type { Fiber } from '../engine/fiber.ts';
import type { Session } from '../session/session.ts';
import type { Attempt } from '../session/terminal.ts';

/** What bash says of a command that cannot be run, and of one that is not there. */
const noCommand: ReadonlySet<number | undefined> = new Set([126, 127]);

/** Runs a line, until `deadline` at most. */
export function* attempt(line: string, deadline: number, shell: Shell, session: Session): Fiber<Attempt> {
  const mistake = mistakeIn(line);
  if (mistake !== undefined) return { status: 2, complaint: mistake, isHopeless: true };
  let refused: string | undefined;
  const system = {
    ...shell.system,
    onlyLooks: (why: string) => {
      refused = why;
    },
  };
  const complaints = new Capture();
  const descriptors = shell.descriptors.copy();
  descriptors.set(0, new TextInput(''));
  descriptors.set(1, new Capture());
  descriptors.set(2, complaints);
  const child = startShell(shell, (inner) => evaluateText(inner, line), descriptors, system);
  const isOver = () => child.status !== undefined || refused !== undefined;
  // Who waits in the world is looked after when time passes. This one goes on at once.
  const waker = system.processes.start(function* () {
    yield until(isOver);
    session.fibers.poll();
    return 0;
  });
  try {
    // What takes no time ends even when there is none left.
    yield { until: isOver, deadline: Math.max(deadline, session.swarm.world.now + 1) };
  } finally {
    child.kill('KILL');
    waker.kill('KILL');
  }
  const complaint = refused ?? complaints.text.trim().split('\n').at(-1) ?? '';
  const isHopeless = refused !== undefined || noCommand.has(child.status);
  return { status: child.status ?? 1, complaint, isHopeless };
}

function mistakeIn(line: string): string | undefined {
  try {
    read(line);
    return undefined;
  } catch (error) {
    if (error instanceof SyntaxProblem) return error.message;
    throw error;
  }
}
