// Tools that wait, start other commands or signal them.

import { millisecond } from '../../model/duration.ts';
import { attempt, ParseFailure } from '../../model/failure.ts';
import { parseSignal } from '../../model/signal.ts';
import { ToolFailure } from '../../text/failure.ts';
import { NotSimulated } from '../not-simulated.ts';
import { signalProcess } from '../signals.ts';
import type { Program, Step } from '../state.ts';
import { mainSession, type System } from '../system.ts';
import { printenv } from './print.ts';
import { type InstantTool, optionsOf, parseSeconds, type Tool, timeAfter } from './tool.ts';

export const sleep: Tool = (system, args) => {
  if (args.length === 0) throw new ToolFailure('missing operand');
  return {
    kind: 'sleep',
    until: timeAfter(
      system,
      args.map(parseSeconds).reduce((a, b) => a + b),
    ),
  };
};

const syncPollInterval = 5 * millisecond;

/** Waits until the machine's writes would survive a crash. A waiting tool is started again. */
export const sync: Tool = ({ host }) =>
  host.isSynced() ? 0 : { kind: 'wait', until: host.now() + syncPollInterval };

export const env: Tool = (system, args) => {
  const { operands } = optionsOf(args, '', true);
  while (operands[0]?.includes('=')) {
    const [name = '', ...value] = operands.shift()?.split('=') ?? [];
    system.proc.env.set(name, value.join('='));
  }
  return operands.length === 0 ? printenv(system, []) : { kind: 'start', argv: operands, caller: 'env' };
};

/** An interpreter without a script, which ends when its input does. That is the default command of its image. */
export function interpreter(name: string): Tool {
  return (system, args) => {
    if (args.some((arg) => arg !== '-a') || system.read('all') !== '')
      throw new NotSimulated(`the program ${name}`);
    return 0;
  };
}

function signalOf(text: string): number {
  const signal = text === '0' ? 0 : attempt(ParseFailure, () => parseSignal(text));
  if (signal === undefined) throw new NotSimulated(`the signal ${text}`);
  return signal;
}

export const timeout: Tool = (system, args) => {
  const options = optionsOf(args, 's=', true);
  const [duration = '', ...argv] = options.operands;
  const until = timeAfter(system, parseSeconds(duration));
  const signal = signalOf(options.value('s') ?? 'TERM');
  return { kind: 'timeout', child: system.spawn({ kind: 'start', argv, caller: 'timeout' }), signal, until };
};

export function stepTimeout(
  { host, table, proc }: System,
  program: Extract<Program, { readonly kind: 'timeout' }>,
): Step {
  const child = table.processes.get(program.child);
  if (child === undefined) return proc.children.get(program.child) ?? 0;
  if (program.until === undefined || host.now() < program.until)
    return { kind: 'wait', until: program.until };
  program.until = undefined;
  signalProcess(host, table, child, program.signal);
  return program;
}

export const kill: InstantTool = (system, args) => {
  const { host, table } = system;
  const [first = '', ...rest] = args;
  const [name = '', ...pids] =
    first === '-s' ? rest : first.startsWith('-') ? [first.slice(1), ...rest] : ['TERM', ...args];
  const signal = signalOf(name);
  let exitCode = 0;
  for (const pid of pids) {
    if (!/^[1-9]\d*$/.test(pid)) throw new NotSimulated(`kill ${pid}`);
    const target = table.processes.get(Number(pid));
    // The program of the image, or an init that passes the signal on.
    if (target === undefined && pid === '1') {
      if (signal !== 0) host.signalMain(signal);
    } else if (target === undefined) {
      if (!table.sessions.has(mainSession)) throw new NotSimulated("the image's process list");
      system.warn(`sh: can't kill pid ${pid}: No such process`);
      exitCode = 1;
    } else if (signal !== 0) signalProcess(host, table, target, signal);
  }
  return exitCode;
};
