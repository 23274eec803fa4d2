// Translates the `lab` commands that a workload has run into steps of the script.

import { ScenarioFailure } from '../../lab/base/failure.ts';
import { duration } from '../../lab/base/validate.ts';
import type { Condition, Property } from '../../lab/properties/conditions/condition.ts';
import { parseCondition, parseProperty } from '../../lab/properties/conditions/parse.ts';
import { isSelector } from '../../lab/setup/layout.ts';
import type { FaultKind } from '../../simulation/faults/kinds.ts';
import { equalData } from '../../simulation/model/equal.ts';
import { isRaceName, races } from '../../simulation/model/races.ts';
import { conditionWords, secondsWord } from './words.ts';

export interface LabStep {
  /** What the script does. Absent if the script interprets the command's arguments itself. */
  readonly action?: readonly string[];
  /** How the step differs from the simulation. */
  readonly note?: string;
  /** The kind of fault that the step injects. */
  readonly kind?: FaultKind;
}

export interface StepContext {
  readonly properties: readonly Pick<Property, 'text' | 'operator' | 'condition'>[];
  /** The length of `lab faults outlast`, in microseconds. */
  readonly outlastingTime: number;
  readonly machines: readonly string[];
  /** Gives the services of a project their full names. */
  readonly inFull: (condition: Condition) => Condition;
}

export const noHandOver = 'Docker cannot choose its leader, so the script only checks who leads';

export function noFixedRace(name: string | undefined): string {
  const history = isRaceName(name) ? races[name].history : undefined;
  return history === undefined
    ? 'real engines take each side of a race only in some runs'
    : `real engines take the harmful side in ${history}`;
}

const skip = ['skip'];
const faultCommands: Readonly<Record<string, FaultKind>> = {
  crash: 'crash',
  pause: 'pause',
  reboot: 'reboot',
  'daemon-restart': 'daemon-restart',
  isolate: 'cut',
  partition: 'partition',
};
const repairCommands = ['restart', 'resume', 'heal', 'repair'];
const printingCommands = [
  'status',
  'story',
  'log',
  'messages',
  'explain',
  'why-not',
  'plan',
  'save',
  'measure',
  'outages',
  'record',
];
const worldCommands = ['load-world', 'fork', 'node'];
/** The wait for a condition that is not measured, and the timeout of the probes for `lab expect`. */
const blindWait = '30s';

/** Translates one command. @throws ScenarioFailure if it can neither be exported nor left out */
export function labStep(args: readonly string[], context: StepContext): LabStep {
  const [command = '', ...rest] = args;
  const line = `\`lab ${args.join(' ')}\``;
  const hasFlags = rest.some((word) => word.startsWith('-'));
  if (
    worldCommands.includes(command) ||
    (command === 'cluster' && rest.some((word) => /^--(?:fresh|from)/.test(word)))
  )
    throw new ScenarioFailure(
      `${line} cannot be exported: the script takes a swarm that is already formed, and keeps its machines`,
    );
  if (command === 'cluster' || command === 'seed') return { action: skip };
  if (command === 'image' || command === 'program')
    return { action: skip, note: `${line} is left out: the real image behaves in its own way` };
  if (printingCommands.includes(command))
    return { action: skip, note: `${line} is left out: it prints nothing` };
  const kind = Object.hasOwn(faultCommands, command) ? faultCommands[command] : undefined;
  const hasSelector = rest
    .flatMap((word) => word.split(','))
    .some((word) => isSelector(word) && !word.startsWith('-') && !context.machines.includes(word));
  if (hasSelector && (kind !== undefined || repairCommands.includes(command)))
    throw new ScenarioFailure(
      `${line} cannot be exported: name the machines, or inject the fault with --faults`,
    );
  if (!hasFlags && kind !== undefined) return { kind };
  if (!hasFlags && repairCommands.includes(command)) return {};
  if (command === 'registry')
    return { action: [rest[0] === 'down' ? 'inject' : 'release', 'registry_down'], kind: 'registry' };
  if (command === 'lead') return { action: skip, note: `${line} is left out: ${noHandOver}` };
  if (command === 'race') return { action: skip, note: `${line} is left out: ${noFixedRace(rest[0])}` };
  if (command === 'faults')
    return { action: rest[0] === 'begin' ? ['begin'] : ['sleep', secondsWord(context.outlastingTime)] };
  if (command === 'property') return propertyStep(rest, context);
  if (command === 'wait') return waitStep(rest, line, context);
  if (command === 'balancer')
    return { action: skip, note: `${line} is left out: requests go to the machines in turn` };
  if (command !== 'expect' && command !== 'load')
    return {
      action: ['omit'],
      note: `${line} is left out: a property that holds without it will be "not tested"`,
    };
  const action = command === 'expect' ? expectAction(rest, context) : undefined;
  if (action !== undefined) return { action };
  return { action: ['leave-unchecked'], note: `${line} is not measured: the workload will be "not tested"` };
}

/** Takes a flag out of the arguments. */
function without(
  args: readonly string[],
  flag: string,
): { readonly rest: readonly string[]; readonly value?: string } {
  const words = args.flatMap((word) =>
    word.startsWith(`${flag}=`) ? [flag, word.slice(flag.length + 1)] : word,
  );
  const at = words.indexOf(flag);
  return at < 0 ? { rest: args } : { rest: words.toSpliced(at, 2), value: words[at + 1] ?? '' };
}

function propertyStep(args: readonly string[], { properties, inFull }: StepContext): LabStep {
  const words = args.filter((word) => word !== '--persistent' && word !== '--end');
  if (!args.includes('--end')) {
    const { text } = parseProperty(...words);
    return { action: ['state', String(properties.findIndex((each) => each.text === text))] };
  }
  const ended = words.join() === 'all' ? undefined : parseProperty(...words);
  const numbers = properties.flatMap(({ operator, condition }, i) =>
    ended === undefined || (ended.operator === operator && equalData(inFull(ended.condition), condition))
      ? String(i)
      : [],
  );
  return { action: ['end', '0s', ...numbers] };
}

function waitStep(args: readonly string[], line: string, { inFull }: StepContext): LabStep {
  const { rest, value: timeout = '5m' } = without(args, '--timeout');
  const [first = '', second = ''] = rest;
  const time = (text: string): string => secondsWord(duration(line, text));
  if (first === 'until') return {};
  if (first === 'to') return { action: ['sleep-to', time(second)] };
  if (rest.length === 1 && /^[\d.]+[a-zµ][\da-zµ.]*$/.test(first) && !/\.(?:running|success)/.test(first))
    return { action: ['sleep', time(first)] };
  const condition = inFull(parseCondition(rest));
  const words = conditionWords(condition);
  if (words !== undefined) return { action: ['await', time(timeout), ...words] };
  if (condition.kind === 'all settled')
    return {
      action: ['await', time(timeout), 'all-converged'],
      note: `${line} waits for \`all converged\` instead`,
    };
  return {
    action: ['sleep', blindWait],
    note: `${line} waits for ${blindWait} instead: that condition is not measured`,
  };
}

function expectAction(args: readonly string[], { inFull }: StepContext): readonly string[] | undefined {
  const { rest } = without(args, '--message');
  const words = conditionWords(inFull(parseCondition(rest.filter((word) => word !== '--not'))));
  return words && [rest.includes('--not') ? 'refute' : 'assert', blindWait, ...words];
}
