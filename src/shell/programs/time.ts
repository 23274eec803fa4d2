// `sleep` and `timeout`: by the time of the world.

import { startShell } from '../../bash/lifecycle.ts';
import { type Signal, signals, until } from '../../bash/processes.ts';
import type { Program } from '../../bash/shell.ts';
import { readLetters } from '../../bash/short-options.ts';
import { runWords } from '../../bash/simple.ts';
import { sleepUntil } from '../../engine/fiber.ts';
import { second } from '../../model/duration.ts';
import { inWorld, type Surroundings } from '../program-context.ts';

/** As GNU's timeout says it. */
const timedOut = 124;

/** Microseconds of `5`, `0.5`, `10s`, `2m`, `1h`, `1d`, `infinity`; NaN for anything else. */
function lengthOf(text: string): number {
  if (text === 'infinity' || text === 'inf') return Number.MAX_SAFE_INTEGER / 2;
  const [, count, unit = 's'] = /^(\d+(?:\.\d*)?|\.\d+)([smhd]?)$/.exec(text) ?? [];
  const length = { '': 1, s: 1, m: 60, h: 3_600, d: 86_400 }[unit];
  return count === undefined || length === undefined
    ? Number.NaN
    : Math.round(Number(count) * length * second);
}

export function timePrograms({ session }: Surroundings): readonly (readonly [string, Program])[] {
  const sleep: Program = function* ({ args, errors }) {
    const duration = args.map(lengthOf).reduce((sum, each) => sum + each, 0);
    if (args.length === 0 || Number.isNaN(duration)) {
      errors.print('sleep: invalid time interval; it is like 5, 0.5, 10s, 2m, 1h\n');
      return 1;
    }
    yield* inWorld(session, sleepUntil(session.swarm.world.now + duration));
    return 0;
  };

  const timeout: Program = function* ({ args, errors, shell }) {
    const long = args.map((arg) =>
      arg.replace(/^--(?:signal|kill-after)=/, (name) => (name === '--signal=' ? '-s' : '-k')),
    );
    const { values, rest, letters } = readLetters(
      long.filter((arg) => !/^--(?:foreground|preserve-status|verbose)$/.test(arg)),
      'ks',
      'fpv',
    );
    const [time = '', ...words] = rest;
    const duration = lengthOf(time);
    const kill = lengthOf(values.get('k') ?? 'infinity');
    if (Number.isNaN(duration) || Number.isNaN(kill) || words.length === 0) {
      errors.print('timeout: it is like `timeout 10s COMMAND`\n');
      return 125;
    }
    const signal = signalOf(values.get('s') ?? 'TERM');
    const child = startShell(shell, (inner) => runWords(inner, words, true));
    const endsBefore = function* (length: number) {
      const timer = session.fibers.start(sleepUntil(session.swarm.world.now + length));
      try {
        yield until(() => child.status !== undefined || timer.end !== undefined);
      } finally {
        timer.cancel();
      }
    };
    try {
      // For ever, as GNU has it.
      yield* endsBefore(duration === 0 ? lengthOf('infinity') : duration);
      if (child.status !== undefined) return child.status;
      child.kill(signal);
      yield* endsBefore(kill);
      const isPreserved = letters.has('p') || args.includes('--preserve-status');
      if (child.status !== undefined) return isPreserved ? child.status : timedOut;
      child.kill('KILL');
      return 128 + signals.KILL;
    } finally {
      child.kill('KILL');
    }
  };

  return [
    ['sleep', sleep],
    ['timeout', timeout],
  ];
}

function signalOf(text: string): Signal {
  const name = text.toUpperCase().replace(/^SIG/, '');
  const found = Object.entries(signals).find(
    ([each, number]) => each === name || String(number) === name,
  )?.[0];
  return found !== undefined && isSignal(found) ? found : 'TERM';
}

function isSignal(name: string): name is Signal {
  return name in signals;
}
