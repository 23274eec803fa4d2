// docker events

import { event } from '../../engine/api/event.ts';
import { pointer } from '../../engine/api/schema.ts';
import { typeAsOf } from '../../engine/api/versions.ts';
import type { Event } from '../../engine/api.ts';
import { formatInstantPadded } from '../../engine/encoding/time.ts';
import { readTimestamp } from '../../engine/encoding/timestamp.ts';
import type { Fiber } from '../../engine/fiber.ts';
import { execute } from '../../model/template/evaluate.ts';
import { parseTemplate, type Template } from '../../model/template/parse.ts';
import { call, parseResponse } from '../client.ts';
import { type Command, type Invocation, noArguments } from '../command-line/command.ts';
import { eventFormatFlag, filterFlag } from '../command-line/common-flags.ts';
import { encodeFilters, readFilters } from '../command-line/filters.ts';
import { string } from '../command-line/flag.ts';
import { withTemplateFailure } from '../failure.ts';
import { eachLine } from '../lines.ts';
import { entriesOf } from '../maps.ts';
import { badTemplateExitCode } from '../output/inspect.ts';
import { dockerFunctions } from '../template/functions.ts';
import { typed } from '../template/typed.ts';

export const events: Command = {
  name: 'events',
  usage: '[OPTIONS]',
  short: 'Get real time events from the server',
  aliasesHelp: 'docker system events, docker events',
  arity: noArguments,
  flags: [
    filterFlag,
    eventFormatFlag,
    { name: 'since', kind: string, usage: 'Show all events created since timestamp' },
    { name: 'until', kind: string, usage: 'Stream events until this timestamp' },
  ],
  run,
};

function* run({ flags, client, host }: Invocation): Fiber<number> {
  const template = readTemplate(flags.text('format'), client.release.api.newest);
  const at = (name: string): string | undefined =>
    flags.text(name) === '' ? undefined : readTimestamp(flags.text(name), host.now());
  const query = {
    filters: encodeFilters(readFilters(flags.list('filter'))),
    since: at('since'),
    until: at('until'),
  };
  const response = yield* call(client, { method: 'GET', path: '/events', query });
  yield* eachLine(response, (line) => {
    host.out(`${template === undefined ? eventLine(line) : show(template, line)}\n`);
  });
  return 0;
}

/**
 * Undefined for the default format.
 * @throws CommandFailure for an invalid template, including one that uses an unknown field
 */
function readTemplate(format: string, apiVersion: string): Template | undefined {
  if (format === '') return undefined;
  const check = (): Template => {
    const template = parseTemplate(format === 'json' ? '{{json .}}' : format, dockerFunctions);
    execute(template, typed(pointer(typeAsOf(event, apiVersion)), {}));
    return template;
  };
  return withTemplateFailure(check, 'Error parsing format: ', badTemplateExitCode);
}

function show(template: Template, line: string): string {
  return withTemplateFailure(() => execute(template, typed(pointer(event), parseResponse(line))));
}

/** `2026-11-23T08:57:22.525000000Z service create <id> (name=web)` */
function eventLine(line: string): string {
  const { Type, Action, Actor, time = 0, timeNano } = parseResponse<Event>(line);
  // Simulated engines have microsecond resolution.
  const micros = timeNano ? Number(BigInt(timeNano) / 1_000n) : Number(time) * 1_000_000;
  const attributes = entriesOf(Actor.Attributes).map(([key, value]) => `${key}=${value}`);
  const details = attributes.length === 0 ? '' : ` (${attributes.join(', ')})`;
  return `${formatInstantPadded(micros)} ${Type} ${Action} ${Actor.ID}${details}`;
}
