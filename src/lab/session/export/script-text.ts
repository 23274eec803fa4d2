// Exports a plan as a bash script that gives the same run and the same digest. The script has ordinary
// commands where they behave as they did at the terminals. Otherwise it embeds the plan.

import { formatDuration, parseDuration, second } from '../../../simulation/model/duration.ts';
import { statesProperty } from '../../properties/lines.ts';
import { namesOf } from '../../setup/cluster.ts';
import { endLine, interruptLine, readsLines } from '../plan/command-history.ts';
import { isPrintable, withHeredoc, withInput } from '../plan/input.ts';
import type { Plan } from '../plan/plan.ts';
import { type TimedLine, timedLines } from '../plan/read.ts';
import { harmlessExcept, raceLine, setupOfPlan } from '../races.ts';
import { clusterLine } from './cluster-line.ts';
import { embedPlan } from './embedded.ts';
import { header, settingLines } from './header.ts';
import { type Effects, effectsOf, takesTime, type Words } from './portable.ts';

/** A complete command at a machine. Times are in microseconds. */
interface Command extends Effects {
  readonly at: number;
  readonly text: string;
  /** When Ctrl-C was pressed. */
  readonly interruptedAt: number | undefined;
}

/** The commands of each machine, the first machine first. */
type Machines = ReadonlyMap<string, readonly Command[]>;

/** A line of the script, and the time before which it does not run. */
interface ScriptLine {
  readonly at: number;
  readonly text: string;
}

export function scriptText(plan: Plan): string {
  const end = plan.until === undefined ? undefined : parseDuration(plan.until);
  const machines = machinesOf(plan, end);
  const parts =
    machines !== undefined && (plan.unrecorded ?? plan.set) === undefined && isEquivalent(plan, machines)
      ? scriptParts(plan, machines, end)
      : [embedPlan(plan)];
  return `${[header, ...parts].filter((part) => part !== '').join('\n\n')}\n`;
}

/** @returns undefined if a line is not portable */
function machinesOf(plan: Plan, end = Number.POSITIVE_INFINITY): Machines | undefined {
  const first = namesOf(plan.cluster)[0]?.name ?? '';
  const lines = timedLines(plan, first).filter(({ at }) => at <= end);
  const machines = new Map<string, readonly Command[]>();
  for (const name of new Set([first, ...lines.map(({ on }) => on)])) {
    const commands = commandsOf(lines.filter(({ on }) => on === name));
    if (commands === undefined) return undefined;
    machines.set(name, commands);
  }
  return machines;
}

/** Joins the lines of one machine with the input and the Ctrl-C that belong to them. */
function commandsOf(lines: readonly TimedLine[]): readonly Command[] | undefined {
  const commands: Command[] = [];
  const rest = lines.toReversed();
  for (let line = rest.pop(); line !== undefined; line = rest.pop()) {
    let text = line.type;
    if (readsLines.test(text)) {
      const inputEnd = rest.findLastIndex(({ type }) => type === endLine);
      const typed = rest.splice(Math.max(0, inputEnd)).slice(1).reverse();
      const input = typed.map(({ type }) => `${type}\n`).join('');
      if (inputEnd < 0 || /\r|^\^[CD]$/m.test(input)) return undefined;
      text = withInput(text, input);
    } else if (rest.length === 0 && (text === endLine || text === 'exit')) text = '# The user logged out.';
    const effects = effectsOf(text);
    if (effects === undefined) return undefined;
    const interruptedAt = rest.at(-1)?.type === interruptLine ? rest.pop()?.at : undefined;
    commands.push({ ...effects, at: line.at, text, interruptedAt });
  }
  return commands;
}

/** Whether the script of these commands runs exactly as the terminals do. */
function isEquivalent({ cluster, seed, until }: Plan, machines: Machines): boolean {
  const names = namesOf(cluster).map(({ name }) => name);
  const [own = []] = machines.values();
  const others = [...machines.keys()].slice(1);
  const all = [...machines.values()].flat();
  const lastCommands = [...machines.values()].flatMap((commands) => commands.slice(-1));
  const calls = all.flatMap((command) => command.calls);
  // An ssh session ends with its machine, and a terminal does not.
  const staysOn = (machine: string): boolean =>
    names.includes(machine) &&
    cluster.nodes?.[machine]?.off !== true &&
    !calls.some(
      ([name, verb = '', ...args]) =>
        (name === 'lab' &&
          ['crash', 'restart', 'node'].includes(verb) &&
          args.some((arg) => (arg ?? machine) === machine)) ||
        (name === 'systemctl' && /^(?:reboot|poweroff|halt)$/.test(verb)),
    );
  const lastRunsOn = until !== undefined && outlastsPlan(own.at(-1));
  // At `until` the terminals are closed before the faults are repaired for a property, but jobs would go on.
  const leavesJobs =
    until !== undefined && (lastRunsOn || others.length > 0 || own.some(({ usesJobs }) => usesJobs));
  return (
    isPrintable(seed) &&
    // A script starts on manager1 if there is one.
    names.indexOf('manager1') <= 0 &&
    others.every(staysOn) &&
    all.every(survivesInterrupt) &&
    // Without `until` the run ends when an interrupted program does, and the script cannot tell when that is.
    (until !== undefined ||
      lastCommands.every((last) => last.interruptedAt === undefined || endsAtOnce(last))) &&
    !hasTies(machines) &&
    // `wait` would see the script's own jobs.
    !(others.length > 0 && own.some(({ usesJobs }) => usesJobs)) &&
    !(lastRunsOn && own.at(-1)?.usesJobs === true) &&
    !(leavesJobs && calls.some((words) => statesProperty(words.join(' '))))
  );
}

/** Whether the last command may still be running when the plan ends. */
function outlastsPlan(last: Command | undefined): boolean {
  return last !== undefined && last.interruptedAt === undefined && last.calls.some(takesTime);
}

/**
 * Ctrl-C reaches every process of a command, and `kill` only one. They act alike on a single program, and on
 * `sleep`.
 */
function survivesInterrupt({ at, interruptedAt, calls, changesShell, usesJobs, text }: Command): boolean {
  if (interruptedAt === undefined) return true;
  const isSingle = calls.length === 1 || (calls[0]?.[0] === 'watch' && !/[;&|\n]/.test(text));
  const onlySleeps = calls.filter(takesTime).every(([name]) => name === 'sleep');
  return calls.length > 0 && interruptedAt > at && !changesShell && !usesJobs && (isSingle || onlySleeps);
}

/** Whether Ctrl-C ends a command in the same moment. Others get a grace period. */
function endsAtOnce({ calls }: Command): boolean {
  const isSleep = ([name, verb]: Words): boolean => name === 'sleep' || (name === 'lab' && verb === 'wait');
  return calls[0]?.[0] === 'watch' || calls.filter(takesTime).every(isSleep);
}

/** Whether two machines act in the same microsecond: the script could not keep their order. */
function hasTies(machines: Machines): boolean {
  const times = [...machines.values()].flatMap((commands) => {
    const acting = commands.filter(({ calls }) =>
      calls.some(([name, verb]) => name !== 'lab' || verb !== 'expect'),
    );
    return [...new Set(acting.flatMap(({ at, interruptedAt = at }) => [at, interruptedAt]))];
  });
  return new Set(times).size < times.length;
}

/**
 * The first machine's commands are the script's own. Each other machine gets an ssh session that runs in the
 * background.
 */
function scriptParts(plan: Plan, machines: Machines, end: number | undefined): readonly string[] {
  const [[, own] = ['', []], ...others] = machines;
  const last = own.at(-1);
  const lastRunsOn = end !== undefined && outlastsPlan(last);
  const steps = stepsOf(own, end, lastRunsOn);
  const isInterrupted = last?.interruptedAt !== undefined;
  // The status of an interrupted command must not become that of the script.
  const suffix = end === undefined && isInterrupted ? ' || true' : '';
  const isOver = end === undefined || (end === steps.at(-1)?.at && !lastRunsOn && !isInterrupted);
  // A swarm takes time to form, so its commands never wait for 0s.
  const start = plan.fresh === true ? -1 : 0;
  return [
    [...settingLines(plan), clusterLine(plan), ...harmlessExcept(setupOfPlan(plan).races).map(raceLine)].join(
      '\n',
    ),
    ...others.map(([name, commands]) =>
      withHeredoc(`ssh ${name}`, `cd /lab\n${paragraphs(stepsOf(commands, end), start)}\n`, 'LINES', ' &'),
    ),
    // Not a last line, which would start only after all events of its microsecond.
    end === undefined && others.length > 0 ? 'trap wait EXIT' : '',
    `${paragraphs(steps, start)}${suffix}`,
    isOver ? '' : `lab wait to ${plan.until}`,
  ];
}

/** After Ctrl-C a terminal gives a program this long to end by itself. */
const gracePeriod = second;

function stepsOf(
  commands: readonly Command[],
  end = Number.POSITIVE_INFINITY,
  lastRunsOn = false,
): readonly ScriptLine[] {
  return commands.flatMap((command, i): readonly ScriptLine[] => {
    const { at, text, interruptedAt } = command;
    const next = commands[i + 1];
    if (interruptedAt === undefined)
      return [{ at, text: lastRunsOn && next === undefined ? asJob(command) : text }];
    const job = { at, text: asJob(command) };
    const interrupt = 'kill -INT $! 2> /dev/null';
    if (endsAtOnce(command)) return [job, { at: interruptedAt, text: `${interrupt}; wait $!` }];
    const killAt = Math.min(interruptedAt + gracePeriod, next?.at ?? Number.POSITIVE_INFINITY);
    const kill = { at: killAt, text: 'kill $! 2> /dev/null; wait $!' };
    return [job, { at: interruptedAt, text: interrupt }, ...(killAt <= end ? [kill] : [])];
  });
}

/** A comment or a here-document would swallow a closing brace on the same line. */
function asJob({ text }: Command): string {
  if (/[#\n]|;\s*$/.test(text)) return `{\n${text}\n} &`;
  return text.includes(';') ? `{ ${text}; } &` : `${text} &`;
}

/** Starts a paragraph with `lab wait to` whenever time moves on. */
function paragraphs(steps: readonly ScriptLine[], start: number): string {
  const lines = steps.map(({ at, text }, i) =>
    at > (steps[i - 1]?.at ?? start) ? `\nlab wait to ${formatDuration(at)}\n${text}` : text,
  );
  return lines.join('\n').replace(/^\n/, '');
}
