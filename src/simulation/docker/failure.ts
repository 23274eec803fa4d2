// The errors that a command can fail with. Any other exception is a bug in swarmlab.

import type { Fiber } from '../engine/fiber.ts';
import { ParseFailure } from '../model/failure.ts';
import { TemplateError } from '../model/template/parse.ts';
import { FileError } from './process.ts';

/** Ends the command with this exit code, and prints the message to stderr unless it is empty. */
export class CommandFailure extends Error {
  override readonly name = 'CommandFailure';
  readonly exitCode: number;

  constructor(message: string, exitCode = 1) {
    super(message);
    this.exitCode = exitCode;
  }
}

/** The engine returned an error response. */
export class DaemonError extends CommandFailure {}

/** The engine returned status 404. */
export class NotFoundError extends DaemonError {}

/** The message to print for an expected error. Rethrows any other error. */
export function failureText(error: unknown): string {
  if (error instanceof TemplateError) return `template parsing error: ${error.message}`;
  const isFailure =
    error instanceof CommandFailure || error instanceof ParseFailure || error instanceof FileError;
  if (!isFailure) throw error;
  return error.message;
}

/**
 * Runs a fiber.
 * @throws CommandFailure with `prefix` before the message, if the fiber fails
 */
export function* withErrorPrefix<R>(prefix: string, fiber: Fiber<R>): Fiber<R> {
  try {
    return yield* fiber;
  } catch (error) {
    throw new CommandFailure(`${prefix}: ${failureText(error)}`);
  }
}

/** `withErrorPrefix` for an action that does not wait. */
export function withErrorPrefixSync<R>(prefix: string, action: () => R): R {
  try {
    return action();
  } catch (error) {
    throw new CommandFailure(`${prefix}: ${failureText(error)}`);
  }
}

/**
 * Parses or executes a template, for commands that do not call its errors a "template parsing error".
 * @throws CommandFailure with `prefix` directly before the template's own message
 */
export function withTemplateFailure<R>(action: () => R, prefix = '', exitCode = 1): R {
  try {
    return action();
  } catch (error) {
    if (!(error instanceof TemplateError)) throw error;
    throw new CommandFailure(prefix + error.message, exitCode);
  }
}
