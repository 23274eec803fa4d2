// Linux signals, by the names that users write.

import { attempt, ParseFailure } from './failure.ts';

/** The standard signals, in the order of their numbers, from 1. */
export const signalNames = [
  ...['HUP', 'INT', 'QUIT', 'ILL', 'TRAP', 'ABRT', 'BUS', 'FPE', 'KILL', 'USR1', 'SEGV', 'USR2'],
  ...['PIPE', 'ALRM', 'TERM', 'STKFLT', 'CHLD', 'CONT', 'STOP', 'TSTP', 'TTIN', 'TTOU', 'URG'],
  ...['XCPU', 'XFSZ', 'VTALRM', 'PROF', 'WINCH', 'IO', 'PWR', 'SYS'],
] as const;
/** The first and the last real-time signal that programs may use. */
const firstRealTime = 34;
const lastRealTime = 64;

const numbers: ReadonlyMap<string, number> = new Map([
  ...signalNames.map((name, i): [string, number] => [name, i + 1]),
  ['IOT', 6],
  ['CLD', 17],
  ['POLL', 29],
  ...Array.from({ length: 16 }, (_, i): [string, number] => [
    i === 0 ? 'RTMIN' : `RTMIN+${i}`,
    firstRealTime + i,
  ]),
  ...Array.from({ length: 15 }, (_, i): [string, number] => [
    i === 0 ? 'RTMAX' : `RTMAX-${i}`,
    lastRealTime - i,
  ]),
]);

const validSignals: ReadonlySet<number> = new Set(numbers.values());

export const killSignal = 9;
const termSignal = 15;
/** The signals INT, QUIT and TERM, which ask a program to terminate. */
const terminationSignals: readonly number[] = [2, 3, termSignal];

/**
 * Parses `TERM`, `SIGTERM`, `term` or `15`. Any number except 0 is accepted, even if there is no such signal.
 * @throws ParseFailure `invalid signal: X`
 */
export function parseSignal(text: string): number {
  const number = /^[+-]?[0-9]{1,9}$/.test(text)
    ? Number(text)
    : numbers.get(text.toUpperCase().replace(/^SIG/, ''));
  if (number === undefined || number === 0) throw new ParseFailure(`invalid signal: ${text}`);
  return number;
}

/** Whether the number is a valid signal. */
export function isSignal(number: number): boolean {
  return validSignals.has(number);
}

/**
 * The number of a container's stop signal.
 * @param configured the value in the service spec; empty: SIGTERM
 */
export function stopSignalOf(configured: string): number {
  return attempt(ParseFailure, () => parseSignal(configured || 'SIGTERM')) ?? termSignal;
}

/**
 * Whether a signal asks a program with this stop signal to terminate. Apart from SIGKILL, no other signal
 * affects it.
 */
export function isTerminationSignal(signal: number, stopSignal: number): boolean {
  return signal === stopSignal || terminationSignals.includes(signal);
}
