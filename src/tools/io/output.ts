// Writes to stdout and stderr: messages, outcomes and a progress bar. Color is used only on a terminal, and
// never if NO_COLOR is set. `process` is not imported, because `createLab` also prints its warnings in a browser.

import type { Outcome } from '../../lab/api/scenario.ts';
import { encodingProblem } from '../../lab/base/file-text.ts';
import { escapeControls, noColour, type Paint } from '../../lab/base/screen.ts';
import { formatTime } from '../../lab/base/time.ts';
import { count } from '../../lab/base/wording.ts';
import { bytesOfText } from '../../simulation/model/encoding/bytes.ts';
import { guessNote, hasHiddenGuess, masked } from './hiding/masks.ts';

export function painter(stream: NodeJS.WriteStream): Paint {
  const { NO_COLOR } = process.env;
  const colours = stream.isTTY === true && (NO_COLOR === undefined || NO_COLOR === '');
  if (!colours) return noColour;
  const { styleText } = process.getBuiltinModule('node:util');
  // Turn off the stream check of `styleText`, which would also colour a pipe if FORCE_COLOR is set.
  return (colour, text) => (colour === undefined ? text : styleText(colour, text, { validateStream: false }));
}

/**
 * The outcome of a run in one line.
 *
 * @param wall the wall-clock time of the run, in milliseconds
 * @param metWaits how many waits for a condition were met
 */
export function outcomeText(
  name: string,
  outcome: Outcome,
  wall: number,
  paint: Paint,
  metWaits = 0,
): string {
  const verdict = outcome.passed ? paint('green', 'passed') : paint('red', 'FAILED');
  const facts = [
    `seed ${outcome.seed}`,
    `${formatTime(outcome.time)} virtual`,
    `${(wall / 1000).toFixed(2)} s wall`,
    `${outcome.events} events`,
    // A run that never started has no digest.
    ...(outcome.digest === '' ? [] : [`digest ${outcome.digest}`]),
  ];
  const { assertions } = outcome;
  const counts = [
    ...(assertions > 0 || metWaits === 0 ? [`${count(assertions, 'check')} held`] : []),
    ...(metWaits > 0 ? [`${count(metWaits, 'wait')} met`] : []),
  ];
  const unchecked = outcome.unchecked === undefined ? '' : `; not checked: ${outcome.unchecked}`;
  return `${name}: ${verdict}, ${counts.join(', ')} (${facts.join(', ')})${unchecked}`;
}

/** Writes the output of a script to the real streams, byte for byte. */
export class StreamWriter {
  #isAtLineStart = true;

  out = (text: string): void => this.#write(process.stdout, text);

  err = (text: string): void => this.#write(process.stderr, text);

  /** Ends an unfinished line, so that the next message starts on its own. */
  endLine(): void {
    if (!this.#isAtLineStart) this.err('\n');
  }

  #write(stream: NodeJS.WriteStream, text: string): void {
    if (text === '') return;
    this.#isAtLineStart = text.endsWith('\n');
    stream.write(bytesOfText(masked(text, 'project')));
  }
}

export function print(text: string): void {
  process.stdout.write(`${masked(text)}\n`);
}

/** Prints a text that contains a plan. */
export function printReplayable(text: string): void {
  process.stdout.write(`${masked(text, 'replay')}\n`);
}

export function printError(text: string): void {
  // biome-ignore lint/suspicious/noConsole: a browser has no stderr
  if (globalThis.process?.stderr === undefined) console.warn(masked(text));
  else process.stderr.write(`${masked(text)}\n`);
}

/** Ends the output of a command. The note goes to stderr, so that JSON and plans stay valid. */
export function noteHiddenGuesses(): void {
  if (hasHiddenGuess()) printError(guessNote);
}

const printed = new Set<string>();

/** For what a property test would repeat in each of its runs. */
export function printErrorOnce(text: string): void {
  if (text !== '' && !printed.has(text)) printError(text);
  printed.add(text);
}

/** @param text the file's `fileText` */
export function warnOfEncoding(file: string, text: string): void {
  const problem = encodingProblem(file, text);
  if (problem !== undefined) printErrorOnce(`warning: ${inert(problem)}`);
}

/** Masks hidden values in a user's text, and then escapes its terminal codes. */
export function inert(text: string): string {
  return escapeControls(masked(text));
}

/** A pipe has no width, and some terminals do not report theirs. `COLUMNS` then sets it. */
export function columnsOf(stream: NodeJS.WriteStream = process.stdout): number | undefined {
  return [stream.columns, Number(process.env.COLUMNS)].find((width) => width > 0);
}

/** Whether the errors of `swarmlab/testing` have all details. */
export function wantsVerboseErrors(): boolean {
  return process.env.SWARMLAB_VERBOSE === '1';
}
