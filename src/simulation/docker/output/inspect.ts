// Output of the inspect commands: each object through a template, or all objects as one JSON array (R-D3).

import { encodeJsonEscapingHtml } from '../../engine/encoding/json.ts';
import type { Fiber } from '../../engine/fiber.ts';
import { attempt } from '../../model/failure.ts';
import { execute } from '../../model/template/evaluate.ts';
import { parseTemplate, type Template, TemplateError } from '../../model/template/parse.ts';
import type { GoValue } from '../../model/template/value.ts';
import { CommandFailure, failureText } from '../failure.ts';
import { collectFailures, throwIfFailed } from '../for-each.ts';
import type { DockerHost } from '../process.ts';
import { dockerFunctions } from '../template/functions.ts';
import { toJson } from '../template/json.ts';
import { readRawJson } from '../template/raw-json.ts';
import { compactJson, indentJson } from './indent.ts';

/** The exit code of some commands for an unparsable template; the others exit with 1 (D-E69). */
export const badTemplateExitCode = 64;

/** The object found for one argument. */
export interface InspectResult {
  readonly value: GoValue;
  /** The raw response body, printed instead of `value` if there is no template. Not all commands keep it. */
  readonly raw: string | undefined;
}

/**
 * Inspects each reference in turn and prints the objects found.
 * @param badTemplateCode the exit code for a template that cannot be parsed
 * @throws CommandFailure at the end, with the failures of all arguments
 */
export function* inspectAll(
  references: readonly string[],
  format: string,
  host: DockerHost,
  find: (reference: string) => Fiber<InspectResult>,
  badTemplateCode = 1,
): Fiber<number> {
  const template = format === '' || format === 'json' ? undefined : parseFormat(format, badTemplateCode);
  const found: InspectResult[] = [];
  let printed = '';
  const failures = yield* collectFailures(references, function* (reference) {
    const inspected = yield* find(reference);
    found.push(inspected);
    if (template !== undefined) printed += `${show(template, inspected)}\n`;
  });
  if (template !== undefined) host.out(printed === '' ? '\n' : printed);
  else host.out(showAll(found, format === 'json'));
  return throwIfFailed(failures);
}

/** @throws CommandFailure */
export function parseFormat(format: string, exitCode: number, name = ''): Template {
  try {
    return parseTemplate(format, dockerFunctions, name);
  } catch (error) {
    throw new CommandFailure(failureText(error), exitCode);
  }
}

/** Executes the template on the typed value, and falls back to the raw JSON if that fails. */
function show(template: Template, { value, raw }: InspectResult): string {
  if (raw === undefined) return execute(template, value);
  return (
    attempt(TemplateError, () => execute(template, value)) ??
    execute(template, readRawJson(raw), { strict: true })
  );
}

function showAll(found: readonly InspectResult[], compact: boolean): string {
  if (found.length === 0) return '[]\n';
  const raws = found.flatMap(({ raw }) => (raw === undefined ? [] : [raw.trim()]));
  const parts = raws.length > 0 ? raws : found.map(({ value }) => encodeJsonEscapingHtml(toJson(value)));
  const array = `[${parts.join(',')}]`;
  return `${compact ? compactJson(array) : indentJson(array)}\n`;
}

/** Prints objects in the `--pretty` format. Prints nothing if any of them is not found. */
export function* prettyAll(
  references: readonly string[],
  host: DockerHost,
  show: (reference: string) => Fiber<string>,
): Fiber<number> {
  let printed = '';
  for (const reference of references) printed += yield* show(reference);
  host.out(printed);
  return 0;
}
