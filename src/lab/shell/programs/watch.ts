// `watch COMMAND`, as in procps: repeats a command in virtual time and redraws its output.

import { buildTime } from '../../../simulation/docker/output/time-format.ts';
import { formatInstant } from '../../../simulation/engine/encoding/time.ts';
import { second } from '../../../simulation/model/duration.ts';
import type { Screen } from '../../base/screen.ts';
import { startShell } from '../../bash/lifecycle.ts';
import { signalStatus, until } from '../../bash/processes.ts';
import { runText } from '../../bash/programs.ts';
import type { Shell, ShellProgram } from '../../bash/shell.ts';
import { parseShortOptions } from '../../bash/short-options.ts';
import { runWords } from '../../bash/simple-command.ts';
import { Capture } from '../../bash/streams.ts';
import { inWorld, type ProgramContext } from '../program-context.ts';

/** The minimum interval of procps, in seconds. */
const minInterval = 0.1;
/** procps' status for a command that failed under `--errexit`. */
const commandFailed = 8;

const shortNames: ReadonlyMap<string, string> = new Map([
  ['--interval', '-n'],
  ['--differences', '-d'],
  ['--no-title', '-t'],
  ['--chgexit', '-g'],
  ['--errexit', '-e'],
  ['--exec', '-x'],
  ['--color', '-c'],
  ['--beep', '-b'],
  ['--no-wrap', '-w'],
]);

export function watchProgram({ session, interrupt }: ProgramContext): ShellProgram {
  return function* ({ args, output, errors, shell }) {
    const short = args.map((arg) =>
      arg.replace(/^(--[a-z-]+)=?/, (all, name) => shortNames.get(name) ?? all),
    );
    const { letters, values, rest, unknown } = parseShortOptions(short, 'n', 'dtgexcbw');
    const given = Number((values.get('n') ?? '2').replace(',', '.'));
    if (rest.length === 0 || unknown !== undefined || !(given >= 0)) {
      errors.print('watch: usage: watch [-n SECONDS] [-bcdegtwx] COMMAND\n');
      return 1;
    }
    const interval = Math.max(given, minInterval);
    const command = rest.join(' ');
    const { screen } = output;
    const run = letters.has('x')
      ? (inner: Shell) => runWords(inner, rest, true)
      : (inner: Shell) => runText(inner, command);
    let before: readonly string[] | undefined;
    interrupt.watchers += 1;
    if (screen !== undefined) output.print(enterAlternateScreen);
    try {
      while (!interrupt.isPressed) {
        const capture = new Capture();
        const child = startShell(shell, function* (inner) {
          inner.descriptors.set(1, capture);
          inner.descriptors.set(2, capture);
          return yield* run(inner);
        });
        try {
          yield until(() => (child.status !== undefined && !capture.isOpen) || interrupt.isPressed);
        } finally {
          child.kill('KILL');
        }
        if (interrupt.isPressed) break;
        const date = `${shell.host}: ${buildTime(formatInstant(session.date))}`;
        const title = letters.has('t') ? [] : [titleOf(interval, command, date, screen), ''];
        const lines = capture.text.replace(/\n$/, '').split('\n');
        if (screen === undefined) output.print(`${[...title, ...lines].join('\n')}\n`);
        else output.print(frame(title, lines, letters.has('d') ? before : undefined, screen));
        if (letters.has('g') && before !== undefined && before.join('\n') !== lines.join('\n')) return 0;
        if (letters.has('e') && child.status !== 0) return commandFailed;
        before = lines;
        const deadline = session.swarm.world.now + Math.round(interval * second);
        yield* inWorld(
          session,
          (function* () {
            yield { until: () => interrupt.isPressed, deadline };
          })(),
        );
      }
      return signalStatus('INT');
    } finally {
      interrupt.watchers -= 1;
      if (screen !== undefined) output.print(leaveAlternateScreen);
    }
  };
}

/** Escape sequences that switch to the alternate screen and back, which restores the previous content. */
const enterAlternateScreen = '\u001b[?1049h\u001b[?25l';
const leaveAlternateScreen = '\u001b[?25h\u001b[?1049l';

function titleOf(interval: number, command: string, date: string, screen: Screen | undefined): string {
  const what = `Every ${interval.toFixed(1)}s: ${command}`;
  if (screen === undefined) return `${what}    ${date}`;
  const room = screen.columns() - date.length - 1;
  if (room < 0) return what.slice(0, screen.columns());
  return (
    `${what.length <= room ? what : `${what.slice(0, Math.max(0, room - 3))}...`}`.padEnd(room + 1) + date
  );
}

/**
 * Draws a frame over the previous one, because clearing the screen first would flicker.
 * @param before the previous output; characters that differ from it are highlighted
 */
function frame(
  title: readonly string[],
  lines: readonly string[],
  before: readonly string[] | undefined,
  { columns, rows }: Screen,
): string {
  const width = columns();
  const cut = (line: string): readonly string[] => line.match(new RegExp(`.{1,${width}}`, 'gu')) ?? [''];
  const old = before?.flatMap(cut);
  const body = lines.flatMap(cut).map((row, i) => (old === undefined ? row : highlighted(row, old[i] ?? '')));
  const all = [...title, ...body].slice(0, rows());
  return `\u001b[H${all.map((row) => `${row}\u001b[K`).join('\r\n')}\u001b[J`;
}

function highlighted(row: string, before: string): string {
  return [...row]
    .map((letter, i) => (letter === before[i] ? letter : `\u001b[7m${letter}\u001b[27m`))
    .join('');
}
