// `sleep` and `timeout`, in virtual time.

import { type Fiber, sleepUntil } from '../../../simulation/engine/fiber.ts';
import { signalNames } from '../../../simulation/model/signal.ts';
import { parseInterval } from '../../../simulation/text/date.ts';
import { ToolFailure, unsupported } from '../../../simulation/text/failure.ts';
import { startShell } from '../../bash/lifecycle.ts';
import { type Signal, signalStatus, stopSignals, until } from '../../bash/processes.ts';
import type { ShellProgram } from '../../bash/shell.ts';
import { runWords } from '../../bash/simple-command.ts';
import { type ToolCall, tool } from '../../bash/tools/tool.ts';
import { inWorld, type ProgramContext } from '../program-context.ts';

/** The exit code of GNU `timeout` when the command timed out. */
const timedOut = 124;

const timeoutSyntax = {
  options: 'k,kill-after= s,signal= f,foreground p,preserve-status v,verbose',
  stopAtOperand: true,
  errorStatus: 125,
} as const;

/** Microseconds of `5`, `0.5`, `10s`, `2m`, `1h`, `1d`, `infinity`; NaN for anything else. */
function parseDuration(text: string): number {
  return Math.min(parseInterval(text) ?? Number.NaN, Number.MAX_SAFE_INTEGER / 2);
}

export function timePrograms({ session }: ProgramContext): readonly (readonly [string, ShellProgram])[] {
  const sleep: ShellProgram = function* ({ args, errors }) {
    const duration = args.map(parseDuration).reduce((sum, each) => sum + each, 0);
    if (args.length === 0 || Number.isNaN(duration)) {
      errors.print('sleep: invalid time interval; use a value such as 5, 0.5, 10s, 2m or 1h\n');
      return 1;
    }
    yield* inWorld(session, sleepUntil(session.swarm.world.now + duration));
    return 0;
  };

  function* timeout({ options, operands, shell }: ToolCall): Fiber<number> {
    const [time = '', ...words] = operands;
    const duration = parseDuration(time);
    const kill = parseDuration(options.value('k') ?? 'infinity');
    if (Number.isNaN(duration) || Number.isNaN(kill) || words.length === 0) {
      throw new ToolFailure('expected a duration and a command, as in `timeout 10s COMMAND`');
    }
    const signal = signalOf(options.value('s') ?? 'TERM');
    const child = startShell(shell, (inner) => runWords(inner, words, true));
    const waitForChild = function* (length: number) {
      const timer = session.fibers.start(sleepUntil(session.swarm.world.now + length));
      try {
        yield until(() => child.status !== undefined || timer.end !== undefined);
      } finally {
        timer.cancel();
      }
    };
    try {
      // As in GNU timeout, 0 disables the limit.
      yield* waitForChild(duration === 0 ? parseDuration('infinity') : duration);
      if (child.status !== undefined) return child.status;
      child.kill(signal);
      yield* waitForChild(kill);
      if (child.status !== undefined) return options.has('p') ? child.status : timedOut;
      child.kill('KILL');
      return signalStatus('KILL');
    } finally {
      shell.proc.adoptStatus(child);
      child.kill('KILL');
    }
  }

  return [
    ['sleep', sleep],
    tool('timeout', timeoutSyntax, function* (call) {
      call.status = yield* timeout(call);
    }),
  ];
}

function signalOf(text: string): Signal {
  const name = text.toUpperCase().replace(/^SIG/, '');
  const found = signalNames.find((each, index) => each === name || String(index + 1) === name);
  if (found === undefined || stopSignals.includes(found)) throw unsupported(`signal '${text}'`);
  return found;
}
