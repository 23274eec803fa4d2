// Plans as the text of a file: read and checked, and written.

import { parseDocument } from 'yaml';
import { ScenarioFailure } from '../../base/failure.ts';
import { release } from '../../base/release.ts';
import { duration, isRecord, list, options, type Shape, text, time, truth } from '../../base/validate.ts';
import { listOf } from '../../explain/explanation.ts';
import { type ClusterRequest, clusterShape } from '../../lab/cluster.ts';
import { isInspected } from '../../lab/real-swarm/read.ts';
import { formatDuration, minute, parseDuration } from '../../model/duration.ts';
import type { Plan, PlanLine } from './plan.ts';

/** The version of the format that this release writes. */
const version = 1;
/** Characters of a plan, and its lines: more are surely a mistake. */
export const mostCharacters = 16 * 1024 * 1024;
const mostLines = 100_000;
/** Characters of a plan that somebody has written by hand. */
const mostByHand = 1024 * 1024;
/** The last moment of a plan: a run may take so much virtual time. */
export const lastMoment = 24 * 60 * minute;

/** What a script begins with too. */
const ordinary: ClusterRequest = { managers: 3, workers: 3 };

/** What people may leave out, or write as a number. */
type Written = { readonly [K in keyof Plan]?: unknown };

const given = () => {};
const shape: Shape<Written> = {
  swarmlab: given,
  version: given,
  seed: (what, value) => (typeof value === 'number' ? undefined : text(what, value)),
  // `clusterShape` looks at it.
  cluster: given,
  fresh: truth,
  lines: list(options<PlanLine>({ at: time, on: text, type: text })),
  until: time,
};
const check = options<Written>(shape);

/** Whether a text says of itself that it is a plan, whole or not. */
export function isPlan(text: string): boolean {
  return /^\s*\{[^{}[\]]*"swarmlab"\s*:\s*"plan"/.test(text.slice(0, 4_096));
}

/** @throws ScenarioFailure in one sentence that names the place and what to do */
export function readPlan(text: string): Plan {
  if (text.length > mostCharacters) {
    throw new ScenarioFailure(`the plan is too large: it may have ${mostCharacters / 1024 / 1024} MiB`);
  }
  if (isInspected(text)) {
    throw new ScenarioFailure(
      'this is what docker prints of a swarm, and no plan: `swarmlab shell --from FILE` and `swarmlab play FILE` open it',
    );
  }
  return checkPlan(parse(text));
}

/** A plan from whatever was read. @throws ScenarioFailure */
export function checkPlan(data: unknown): Plan {
  if (!isRecord(data) || data.swarmlab !== 'plan') {
    throw new ScenarioFailure('this is no plan: a plan is an object that begins with "swarmlab": "plan"');
  }
  const wanted = data.version ?? version;
  if (typeof wanted === 'number' && wanted > version) {
    throw new ScenarioFailure(
      `the plan has version ${wanted}, and this is swarmlab ${release}, which reads version ${version}: run it with a newer one`,
    );
  }
  if (wanted !== version) {
    throw new ScenarioFailure(`plan.version must be ${version}, not ${JSON.stringify(wanted)}`);
  }
  check('plan', data);
  const { seed = '1', cluster = ordinary, fresh, until } = data;
  if (seed === '') throw new ScenarioFailure('plan.seed is any text but the empty one');
  checkMoment('plan.until', until);
  const lines = linesOf(data.lines);
  if (!isCluster(cluster))
    throw new ScenarioFailure('plan.cluster must be like { "managers": 3, "workers": 3 }');
  const { machines } = clusterShape(cluster);
  checkMachines(
    lines,
    machines.map(({ name }) => name),
  );
  return {
    swarmlab: 'plan',
    version,
    seed: String(seed),
    cluster,
    ...(fresh === true && { fresh }),
    lines,
    ...(typeof until === 'string' && { until }),
  };
}

/** As people and tools write it: a line of the plan in a line of the file. */
export function planText(plan: Plan): string {
  const { lines, until, ...head } = plan;
  const rows = lines.map((line) => `    ${spaced(line)}`).join(',\n');
  const parts = [
    ...Object.entries(head).map(([key, value]) => `  ${JSON.stringify(key)}: ${spaced(value)}`),
    lines.length === 0 ? '  "lines": []' : `  "lines": [\n${rows}\n  ]`,
    ...(until === undefined ? [] : [`  "until": ${JSON.stringify(until)}`]),
  ];
  return `{\n${parts.join(',\n')}\n}\n`;
}

/** JSON in one line, with spaces where people put them. */
function spaced(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(spaced).join(', ')}]`;
  if (!isRecord(value)) return JSON.stringify(value);
  const fields = Object.entries(value).filter(([, each]) => each !== undefined);
  return fields.length === 0
    ? '{}'
    : `{ ${fields.map(([key, each]) => `${JSON.stringify(key)}: ${spaced(each)}`).join(', ')} }`;
}

/** A line with its moment in microseconds, and its machine. */
export interface TimedLine {
  readonly at: number;
  readonly on: string;
  readonly type: string;
}

/** The lines in the order in which they are typed: by their times, and equal ones as they stand. @param first the machine of those that name none */
export function timedLines({ lines }: Pick<Plan, 'lines'>, first: string): readonly TimedLine[] {
  return lines
    .map(({ at, on = first, type }) => ({ at: parseDuration(at), on, type }))
    .sort((a, b) => a.at - b.at);
}

/** JSON, with what people write by hand: a comma too many, a comment after `#`, words without quotes. */
function parse(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    if (text.length > mostByHand) throw new ScenarioFailure('the plan is no JSON, or its end is missing');
    const document = parseDocument(text, { logLevel: 'silent' });
    const [mistake] = document.errors;
    if (mistake === undefined) return document.toJS({ maxAliasCount: 0 });
    const { line = 1, col = 1 } = mistake.linePos?.[0] ?? {};
    throw new ScenarioFailure(
      `the plan is no JSON: at line ${line}, column ${col}, or before it, a comma, a quote or a bracket is missing`,
    );
  }
}

function checkMoment(what: string, value: unknown): void {
  if (value === undefined) return;
  const moment = duration(what, value);
  if (moment >= 0 && moment <= lastMoment) return;
  throw new ScenarioFailure(`${what} must be from 0s to ${formatDuration(lastMoment)}, not ${String(value)}`);
}

function linesOf(data: unknown): readonly PlanLine[] {
  if (!Array.isArray(data)) {
    throw new ScenarioFailure(
      'plan.lines is missing: it is a list like [{ "at": "10s", "type": "docker node ls" }]',
    );
  }
  if (data.length > mostLines) {
    throw new ScenarioFailure(`plan.lines has ${data.length} lines, and may have ${mostLines}`);
  }
  return data.map((line: unknown, i) => {
    const what = `plan.lines[${i}]`;
    if (!isLine(line)) throw new ScenarioFailure(`${what} needs "at", such as "10s", and "type", the line`);
    checkMoment(`${what}.at`, line.at);
    return line;
  });
}

function isLine(data: unknown): data is PlanLine {
  return isRecord(data) && typeof data.at === 'string' && typeof data.type === 'string';
}

function isCluster(data: unknown): data is ClusterRequest {
  return isRecord(data) && typeof data.managers === 'number';
}

/** After one of these there may be other machines. */
const changesMachines = /\b(?:node\s+add|cluster|load-world)\b/;

function checkMachines(lines: readonly PlanLine[], names: readonly string[]): void {
  if (lines.some(({ type }) => changesMachines.test(type))) return;
  for (const [i, { on }] of lines.entries()) {
    if (on === undefined || names.includes(on)) continue;
    throw new ScenarioFailure(
      `plan.lines[${i}].on: there is no machine ${on}; there are ${listOf(names, 20)}`,
    );
  }
}
