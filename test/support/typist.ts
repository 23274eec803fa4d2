// Types lines into a session, as a user of its shell would.

import { splitCommandLine } from '../../src/lab/base/shell-words.ts';
import { lab } from '../../src/lab/commands/lab.ts';
import type { Session } from '../../src/lab/session/session.ts';
import { dockerHost } from '../../src/lab/session/terminal.ts';
import { docker } from '../../src/simulation/docker/docker.ts';
import { minute } from '../../src/simulation/model/duration.ts';
import { quietTerminal } from '../lab/api/terminal.ts';

/** Longer than any command here waits. */
const limit = 20 * minute;

/** @returns what was printed @throws Error when the command fails */
export function type(session: Session, line: string, stdin = ''): string {
  let said = '';
  const say = (text: string): void => {
    said += text;
  };
  const terminal = quietTerminal({ out: say, err: say, stdin: () => stdin });
  const [program, ...words] = splitCommandLine(line);
  const task = session.fibers.start(
    program === 'lab' ? lab(words, session, terminal) : docker(words, dockerHost(session, terminal)),
  );
  const end = session.swarm.world.now + limit;
  while (task.end === undefined && session.fibers.step(end)) {}
  if (task.end === undefined || !('result' in task.end) || task.end.result !== 0) {
    throw new Error(`${line}: ${said}${JSON.stringify(task.end)}`);
  }
  return said;
}
