// Parses, validates and formats plan files.

import { parseDocument } from 'yaml';
import { formatDuration, minute, parseDuration } from '../../../simulation/model/duration.ts';
import { attempt } from '../../../simulation/model/failure.ts';
import { isRecord } from '../../../simulation/model/is-record.ts';
import { isSavedRace, savedRaces } from '../../../simulation/model/races.ts';
import { ScenarioFailure } from '../../base/failure.ts';
import { bareJson, formatNamedIn } from '../../base/json-text.ts';
import { release } from '../../base/release.ts';
import { boolean, duration, list, oneOf, options, type Shape, text, time } from '../../base/validate.ts';
import { listOf } from '../../base/wording.ts';
import { checkFlag } from '../../fixes/service-setting.ts';
import { clusterShape, defaultCluster, isCluster } from '../../setup/cluster.ts';
import { isInspectOutput } from '../../setup/real-swarm/read.ts';
import { parseSetting } from '../../setup/settings.ts';
import { checkSeedFormat, readSeed, recordedSeed } from '../seed-format.ts';
import { currentPlan } from '../stored/current-commands.ts';
import type { Plan, PlanLine } from './plan.ts';
import { readNarration } from './read-narration.ts';

/** The version of the format that this release writes. */
const version = 1;
/** Size limits of a plan. Anything larger is almost certainly an error. */
const maxPlanLength = 16 * 1024 * 1024;
const maxLines = 100_000;
/** The maximum length for the lenient parser, which is meant for hand-written plans. */
const maxLenientLength = 1024 * 1024;
/** The virtual time at which a plan without an end is stopped, in microseconds. */
export const maxPlanTime = 24 * 60 * minute;
/** The latest virtual time that a plan may name. It exceeds the day after which Swarm orphans a lost node's tasks. */
const maxMoment = 2 * maxPlanTime;

/** A plan before validation: fields may be omitted, and the seed may be a number. */
type RawPlan = {
  readonly [K in keyof Plan | 'faultLines' | 'chainedValues' | 'swarms' | 'regressions']?: unknown;
};

const acceptAny = () => {};
const shape: Shape<RawPlan> = {
  swarmlab: acceptAny,
  version: acceptAny,
  seed: (what, value) => (typeof value === 'number' ? undefined : text(what, value)),
  seedFormat: checkSeedFormat,
  // Validated by `clusterShape`.
  cluster: acceptAny,
  fresh: boolean,
  races: list(oneOf(...savedRaces)),
  set: list(checkServiceSetting),
  lines: list(options<PlanLine>({ at: time, on: text, type: text })),
  until: time,
  // Validated by `readNarration`.
  narration: acceptAny,
  unrecorded: text,
  // A plan of `plans()` also has the data from which its lines were generated.
  chainedValues: acceptAny,
  faultLines: acceptAny,
  swarms: acceptAny,
  regressions: acceptAny,
};
const check = options<RawPlan>(shape);

/** Whether a text is meant as a plan. It may be invalid or truncated, which `readPlan` then reports. */
export function isPlan(text: string): boolean {
  const format = formatNamedIn(text) ?? '';
  if (/^[a-z]+$/.test(format)) return format === 'plan';
  // An editor may have changed the quotes.
  const bare = bareJson(text);
  if (!/^\s*\{/.test(bare) || !/\b(?:swarmlab\W+plan\b|lines\W*:\s*\[)/.test(bare)) return false;
  const data = attempt(ScenarioFailure, () => parse(text));
  if (isRecord(data) && data.swarmlab === 'plan') return true;
  return !/"swarmlab"\s*:\s*"session"/.test(bare) && !isInspectOutput(text);
}

/** @throws ScenarioFailure with the location of the error and a remedy */
export function readPlan(text: string): Plan {
  if (text.length > maxPlanLength) {
    throw new ScenarioFailure(`the plan is too large: the limit is ${maxPlanLength / 1024 / 1024} MiB`);
  }
  if (isInspectOutput(text) && !isPlan(text)) {
    throw new ScenarioFailure(
      'this is docker inspect output, not a plan: open it with `swarmlab shell --from FILE` or `swarmlab play FILE`',
    );
  }
  return currentPlan(checkPlan(parse(text)));
}

/**
 * Validates parsed data as a plan and fills in the defaults.
 * @throws ScenarioFailure if it is invalid
 */
export function checkPlan(data: unknown): Plan {
  if (!isRecord(data) || data.swarmlab !== 'plan') {
    throw new ScenarioFailure('this is not a plan: a plan is an object with "swarmlab": "plan"');
  }
  const planVersion = data.version ?? version;
  if (typeof planVersion === 'number' && planVersion > version) {
    throw new ScenarioFailure(
      `the plan has version ${planVersion}, and this is swarmlab ${release}, which reads version ${version}: run it with a newer one`,
    );
  }
  if (planVersion !== version) {
    throw new ScenarioFailure(`plan.version must be ${version}, not ${JSON.stringify(planVersion)}`);
  }
  check('plan', data);
  const { seed = '1', cluster = defaultCluster, fresh, until } = data;
  if (seed === '') throw new ScenarioFailure('plan.seed must not be empty');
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
    ...recordedSeed(readSeed(String(seed), data.seedFormat)),
    cluster,
    ...(fresh === true && { fresh }),
    ...(Array.isArray(data.races) && { races: data.races.filter(isSavedRace) }),
    ...(Array.isArray(data.set) && { set: data.set.map(String) }),
    lines,
    ...(typeof until === 'string' && { until }),
    ...(data.narration !== undefined && { narration: readNarration(data.narration) }),
    ...(typeof data.unrecorded === 'string' && { unrecorded: data.unrecorded }),
  };
}

/** Formats a plan as JSON, with one plan line per line of the file. */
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

/** Single-line JSON with spaces after commas and colons. */
function spaced(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(spaced).join(', ')}]`;
  if (!isRecord(value)) return JSON.stringify(value);
  const fields = Object.entries(value).filter(([, each]) => each !== undefined);
  return fields.length === 0
    ? '{}'
    : `{ ${fields.map(([key, each]) => `${JSON.stringify(key)}: ${spaced(each)}`).join(', ')} }`;
}

/** A plan line with its time in microseconds and its machine resolved. */
export interface TimedLine {
  readonly at: number;
  readonly on: string;
  readonly type: string;
}

/**
 * The lines sorted by time. Lines with equal times keep their order.
 * @param first the machine of lines that have no `on`
 */
export function timedLines({ lines }: Pick<Plan, 'lines'>, first: string): readonly TimedLine[] {
  return lines
    .map(({ at, on = first, type }) => ({ at: parseDuration(at), on, type }))
    .sort((a, b) => a.at - b.at);
}

/** Parses JSON, falling back to YAML to accept trailing commas, comments, a Markdown fence and unquoted strings. */
function parse(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    if (text.length > maxLenientLength)
      throw new ScenarioFailure('the plan is not valid JSON, or is truncated');
    const document = parseDocument(bareJson(text), { logLevel: 'silent' });
    const [error] = document.errors;
    if (error === undefined) return document.toJS({ maxAliasCount: 0 });
    const { line = 1, col = 1 } = error.linePos?.[0] ?? {};
    throw new ScenarioFailure(
      `the plan is not valid JSON: at line ${line}, column ${col}, or before it, add the missing comma, quote or bracket, or remove what is not JSON`,
    );
  }
}

function checkServiceSetting(what: string, value: unknown): void {
  text(what, value);
  const setting = parseSetting(String(value));
  if (!('service' in setting))
    throw new ScenarioFailure(`${what} must name a service: change plan.cluster or plan.lines instead`);
  checkFlag(setting);
}

function checkMoment(what: string, value: unknown): void {
  if (value === undefined) return;
  const moment = duration(what, value);
  if (moment >= 0 && moment <= maxMoment) return;
  throw new ScenarioFailure(`${what} must be from 0s to ${formatDuration(maxMoment)}, not ${String(value)}`);
}

function linesOf(data: unknown): readonly PlanLine[] {
  if (!Array.isArray(data)) {
    throw new ScenarioFailure(
      'plan.lines is missing: it must be a list like [{ "at": "10s", "type": "docker node ls" }]',
    );
  }
  if (data.length > maxLines) {
    throw new ScenarioFailure(`plan.lines has ${data.length} lines, but the limit is ${maxLines}`);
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

/** Commands that can change the set of machines. */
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
