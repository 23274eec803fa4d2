// Shrinking passes. Each yields candidate plans with fewer lines, machines or arguments, or with rounder
// times. `shrink.ts` runs them.

import type { Plan, PlanLine } from '../../lab/session/plan/plan.ts';
import { namesOf, resized } from '../../lab/setup/cluster.ts';
import { formatDuration, parseDuration, second } from '../../simulation/model/duration.ts';

/** Each pass removes one kind of thing, and is repeated until it makes no more progress. */
type Pass = (plan: Plan) => Generator<Plan, void, void>;

export const passes: readonly Pass[] = [
  fewerLines,
  fewerCommands,
  atFirstMachine,
  fewerMachines,
  plainMachines,
  fewerWords,
  smallerNumbers,
  soonerEnd,
  earlier,
  plainTimes,
];

/**
 * Removes half of the lines, then a quarter, down to single lines. Later lines go first, because they depend
 * on earlier ones.
 */
function* fewerLines(plan: Plan): Generator<Plan, void, void> {
  const { lines } = plan;
  for (let size = Math.ceil(lines.length / 2); size >= 1; size = size === 1 ? 0 : Math.ceil(size / 2)) {
    for (let end = lines.length; end > 0; end -= size) {
      const start = Math.max(0, end - size);
      yield { ...plan, lines: lines.toSpliced(start, end - start) };
    }
  }
}

/** Removes one command from a line that has several. */
function* fewerCommands(plan: Plan): Generator<Plan, void, void> {
  for (const [i, line] of plan.lines.entries()) {
    const commands = commandsOf(line.type);
    for (let left = commands.length - 1; left >= 0 && commands.length > 1; left--)
      yield withLine(plan, i, { ...line, type: commands.filter((_, j) => j !== left).join('; ') });
  }
}

/** Does not split a line with quotes or other shell syntax. */
function commandsOf(line: string): readonly string[] {
  return /['"`$|&\n]/.test(line) ? [line] : line.split('; ');
}

/** Moves a line to the first machine, so that the script needs no login to another. */
function* atFirstMachine(plan: Plan): Generator<Plan, void, void> {
  const [first] = namesOf(plan.cluster);
  for (const [i, { on, ...line }] of plan.lines.entries()) {
    if (on !== undefined && on !== first?.name) yield withLine(plan, i, line);
  }
}

/** Removes the labels and hardware settings of one machine. */
function* plainMachines(plan: Plan): Generator<Plan, void, void> {
  const { nodes = {}, ...cluster } = plan.cluster;
  for (const plain of Object.keys(nodes)) {
    const others = Object.entries(nodes).filter(([name]) => name !== plain);
    yield {
      ...plan,
      cluster: { ...cluster, ...(others.length > 0 && { nodes: Object.fromEntries(others) }) },
    };
  }
}

function* fewerMachines(plan: Plan): Generator<Plan, void, void> {
  const { managers, workers = 0 } = plan.cluster;
  const sizes = [
    ...[0, Math.floor(workers / 2), workers - 1].map((fewer) => [managers, fewer] as const),
    ...[1, 3, managers - 1].map((fewer) => [fewer, workers] as const),
  ];
  for (const [fewerManagers, fewerWorkers] of sizes) {
    if (fewerManagers < 1 || fewerWorkers < 0 || fewerManagers + fewerWorkers >= managers + workers) continue;
    if (fewerManagers > managers || fewerWorkers > workers) continue;
    yield withCluster(plan, fewerManagers, fewerWorkers);
  }
}

function withCluster({ cluster, ...plan }: Plan, managers: number, workers: number): Plan {
  const own = new Set(namesOf(cluster).map(({ name }) => name));
  const fewer = resized(cluster, managers, workers);
  const left = new Set(namesOf(fewer).map(({ name }) => name));
  const exists = (name: string): boolean => {
    if (own.has(name)) return left.has(name);
    const [, role, number] = /^(manager|worker)(\d+)$/.exec(name) ?? [];
    return role === undefined || Number(number) <= (role === 'manager' ? managers : workers);
  };
  return {
    ...plan,
    cluster: fewer,
    lines: plan.lines.flatMap((line) => {
      if (line.on !== undefined && !exists(line.on)) return [];
      const type = commandsOf(line.type)
        .flatMap((command) => withoutMissing(command, exists))
        .join('; ');
      return type === '' ? [] : [{ ...line, type }];
    }),
  };
}

/** Removes missing machines from a command, or the whole command if it names no other machine. */
function withoutMissing(command: string, exists: (name: string) => boolean): readonly string[] {
  const names = command.match(/\b(?:manager|worker)\d+\b/g) ?? [];
  if (names.every(exists)) return [command];
  if (!names.some(exists)) return [];
  const words = command.split(' ').map((word) => word.split(',').filter(exists).join());
  return [words.filter((word) => word !== '').join(' ')];
}

/** Removes one option or argument from a line. */
function* fewerWords(plan: Plan): Generator<Plan, void, void> {
  for (const [i, line] of plan.lines.entries()) {
    // Skip lines with shell syntax. That includes the quoted properties, which must not change.
    if (/['"`$|;&\n]/.test(line.type)) continue;
    const words = line.type.split(' ');
    for (let word = words.length - 1; word >= 2; word--) {
      // Without it the command would wait, and later lines would seem to depend on that.
      if (/^(?:-d|--detach)$/.test(words[word] ?? '')) continue;
      const isOption = words[word]?.startsWith('-') === true && words[word + 1]?.startsWith('-') === false;
      if (isOption) yield withLine(plan, i, { ...line, type: words.toSpliced(word, 2).join(' ') });
      yield withLine(plan, i, { ...line, type: words.toSpliced(word, 1).join(' ') });
    }
  }
}

/** Lowers numbers: `--replicas 6` becomes `--replicas 1`, then 3, then 5. */
function* smallerNumbers(plan: Plan): Generator<Plan, void, void> {
  for (const [i, line] of plan.lines.entries()) {
    for (const match of line.type.matchAll(/(?<=[ =])\d+(?= |$)/g)) {
      const number = Number(match[0]);
      for (const fewer of new Set([1, Math.floor(number / 2), number - 1])) {
        if (fewer < 1 || fewer >= number) continue;
        const type = `${line.type.slice(0, match.index)}${fewer}${line.type.slice(match.index + match[0].length)}`;
        yield withLine(plan, i, { ...line, type });
      }
    }
  }
}

/** Ends the run with its last line, or halves the time after it. */
function* soonerEnd(plan: Plan): Generator<Plan, void, void> {
  const { until, ...open } = plan;
  if (until === undefined) return;
  yield open;
  const last = Math.max(0, ...plan.lines.map(({ at }) => parseDuration(at)));
  const half = Math.floor((parseDuration(until) - last) / 2 / second) * second;
  if (half >= second) yield { ...plan, until: formatDuration(last + half) };
}

/**
 * The time a swarm needs to carry out a command. A shorter gap makes a race, which is harder to understand.
 */
const minGap = 10 * second;

/** Moves a line and all later ones earlier: the gap before it is cut to `minGap`, or halved. */
function* earlier(plan: Plan): Generator<Plan, void, void> {
  const times = plan.lines.map(({ at }) => parseDuration(at));
  for (const [i, at] of times.entries()) {
    const gap = at - (times[i - 1] ?? 0);
    for (const less of [gap - minGap, Math.floor(gap / 2 / second) * second]) {
      if (less < second || gap - less < minGap) continue;
      const moved = (time: string): string => formatDuration(parseDuration(time) - less);
      yield {
        ...plan,
        lines: plan.lines.map((line, j) => (j < i ? line : { ...line, at: moved(line.at) })),
        ...(plan.until !== undefined && { until: moved(plan.until) }),
      };
    }
  }
}

/** Rounds times up to tens of seconds, or to whole seconds. */
function* plainTimes(plan: Plan): Generator<Plan, void, void> {
  for (const unit of [10 * second, second]) {
    const rounded = (time: string): string => formatDuration(Math.ceil(parseDuration(time) / unit) * unit);
    const { lines, until } = plan;
    const all = { ...plan, lines: lines.map((line) => ({ ...line, at: rounded(line.at) })) };
    const ends = until === undefined ? all : { ...all, until: rounded(until) };
    if (JSON.stringify(ends) !== JSON.stringify(plan)) yield ends;
    for (const [i, line] of lines.entries())
      if (rounded(line.at) !== line.at) yield withLine(plan, i, { ...line, at: rounded(line.at) });
  }
}

function withLine(plan: Plan, i: number, line: PlanLine): Plan {
  return { ...plan, lines: plan.lines.with(i, line) };
}
