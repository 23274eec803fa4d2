// No flag of the docker command is silently ignored. Each flag of the command tree is added to a command line that
// succeeds. It must change the requests or the output, or be refused, or be listed on the page of differences.

import { expect, test } from 'vitest';
import type { Command } from '../../../../src/simulation/docker/command-line/command.ts';
import type { Flag } from '../../../../src/simulation/docker/command-line/flag.ts';
import { credentialsOf, emptyConfig } from '../../../../src/simulation/docker/process.ts';
import { root } from '../../../../src/simulation/docker/root.ts';
import type { Endpoint, Response } from '../../../../src/simulation/engine/http.ts';
import { defaultRelease, isOlder } from '../../../../src/simulation/model/engine-versions.ts';
import { type ProcessOptions, type ProcessOutput, runProcess } from '../../docker/run-process.ts';
import { drive, epoch } from '../drive.ts';
import {
  commandLines,
  exemptions,
  files,
  flagLines,
  rejections,
  setup,
  valuesByName,
  valuesByType,
} from './command-lines.ts';
import { documentedRows, freshBench, post, second } from './samples.ts';

const folders: NonNullable<ProcessOptions['folders']> = {
  listFolder: () => [],
  trees: {
    kindOf: () => 'file',
    read: (_, name, followsLink) => [
      { kind: 'file', name, content: `${followsLink}`, mode: 0o644, uid: 0, gid: 0, time: 0 },
    ],
    put: () => {},
  },
};

/** Saved once the swarm is prepared. */
let archive = '';

/** The output, followed by the client's configuration as the command left it. */
function run(args: readonly string[], endpoint: Endpoint): ProcessOutput {
  const config = emptyConfig();
  config.contexts.set('other', { description: '', host: 'tcp://other:2375' });
  credentialsOf({ config }).set('https://index.docker.io/v1/', { username: 'ada', password: 'word' });
  const connect = (address: string): Endpoint => ({
    request: (request) =>
      endpoint.request({ ...request, headers: new Map([...request.headers, ['host', address]]) }),
  });
  const options = {
    env: { HOME: '/root' },
    folder: '/app',
    files: { ...files, 'image.tar': archive },
    folders,
    stdin: 'word',
    now: epoch + 600 * second,
  };
  const output = runProcess(args, { ...options, endpoint, connect, config });
  return {
    ...output,
    stdout: output.stdout + JSON.stringify([...config.contexts, ...credentialsOf({ config })]),
  };
}

interface Exchange {
  readonly request: string;
  readonly response: Response;
  readonly chunks: Uint8Array[];
}

/** An engine that answers at once, by letting its swarm run. A second passes with each request. */
function recordingEngine(exchanges: Exchange[], bench = freshBench(base)): Endpoint {
  return {
    *request(request) {
      yield* [];
      bench.swarm.advance(second);
      const response = drive(bench.swarm, bench.engine('manager1').request(request));
      // Something for the stream to report.
      if (request.target.includes('/events')) post(bench, '/volumes/create', {});
      const { body } = response;
      const chunks: Uint8Array[] = [];
      if (!isPing(request.target)) exchanges.push({ request: describe(request), response, chunks });
      if (typeof body === 'string') return response;
      function* next() {
        yield* [];
        const text = typeof body === 'string' ? '' : bench.readFor(body, 5 * second, 'latin1');
        if (text === '') return undefined;
        chunks.push(Buffer.from(text, 'latin1'));
        return chunks.at(-1);
      }
      return { ...response, body: { next, close: () => {} } };
    },
  };
}

function isPing(target: string): boolean {
  return target.endsWith('/_ping');
}

function describe({ method, target, headers, body }: Parameters<Endpoint['request']>[0]): string {
  return JSON.stringify([method, target, [...headers], body]);
}

const prepared = freshBench();
for (const line of setup) {
  const { exitCode, stderr } = run(line.split(' '), recordingEngine([], prepared));
  if (exitCode !== 0) throw new Error(`docker ${line}: ${stderr}`);
}
prepared.swarm.advance(10 * second);
const base = prepared.swarm.save();
archive = run(['save', 'alpine'], recordingEngine([])).stdout;
const ping = drive(prepared.swarm, prepared.start('manager1', 'HEAD', '/_ping'));

/** Ends a command as soon as it sends a request that the recorded one did not. */
class OtherRequest extends Error {}

const recordings = new Map<
  string,
  { readonly output: ProcessOutput; readonly exchanges: readonly Exchange[] }
>();

/** What adding a flag changes. The swarm runs only once for each command line without it. */
function outcomeOf(plain: readonly string[], flagged: readonly string[]): string {
  const key = plain.join(' ');
  const exchanges: Exchange[] = [];
  const recording = recordings.get(key) ?? { output: run(plain, recordingEngine(exchanges)), exchanges };
  recordings.set(key, recording);
  const pending = [...recording.exchanges];
  let hasOtherRequest = false;
  const replay: Endpoint = {
    *request(request) {
      yield* [];
      if (isPing(request.target)) return ping;
      const next = pending.shift();
      hasOtherRequest ||= next?.request !== describe(request);
      if (next === undefined || hasOtherRequest) throw new OtherRequest();
      const chunks = [...next.chunks];
      function* read() {
        yield* [];
        return chunks.shift();
      }
      return typeof next.response.body === 'string'
        ? next.response
        : { ...next.response, body: { next: read, close: () => {} } };
    },
  };
  let output: ProcessOutput | undefined;
  try {
    output = run(flagged, replay);
  } catch (error) {
    if (!(error instanceof OtherRequest)) throw error;
  }
  if (output === undefined || hasOtherRequest) return 'effect';
  if (output.stderr.includes('not simulated')) return 'refused';
  if (output.exitCode !== 0)
    return rejections.some((message) => output.stderr.includes(message))
      ? 'refused'
      : `error: ${output.stderr}`;
  return pending.length === 0 && JSON.stringify(output) === JSON.stringify(recording.output)
    ? 'none'
    : 'effect';
}

function argumentOf({ name, kind, defaultValue }: Flag): string {
  const value =
    kind.name === '' ? `${defaultValue !== 'true'}` : (valuesByName[name] ?? valuesByType[kind.name]);
  return `--${name}=${value ?? 'sample'}`;
}

/** Each command with flags, under the first of its names. */
function commandsBelow(
  command: Command,
  path: readonly string[],
  seen = new Set<unknown>(),
): readonly (readonly [string, Command])[] {
  const own = command.flags?.length && !seen.has(command.flags) ? [[path.join(' '), command] as const] : [];
  seen.add(command.flags);
  return [
    ...own,
    ...(command.commands ?? []).flatMap((each) => commandsBelow(each, [...path, each.name], seen)),
  ];
}

test('every flag has an effect, is refused, or is listed on the page of differences', () => {
  const rows = commandsBelow(root, []).flatMap(([path, { flags = [] }]) => {
    expect.soft(commandLines, 'a command needs a line').toHaveProperty([path]);
    const words = (text = ''): readonly string[] => text.split(' ').filter((word) => word !== '');
    const without = flags.filter((flag) => {
      // ../releases.test.ts has the flags of later clients.
      if (flag.version !== undefined && isOlder(defaultRelease.api.newest, flag.version)) return false;
      const line = flagLines[`${path} --${flag.name}`.trim()] ?? `@ ${commandLines[path]}`;
      const given = (word: string): string =>
        word === '@' ? argumentOf(flag) : `--${flag.name}=${word.slice(1)}`;
      const plain = [...words(path), ...words(line).filter((word) => !word.startsWith('@'))];
      const flagged = [
        ...words(path),
        ...words(line).map((word) => (word.startsWith('@') ? given(word) : word)),
      ];
      const outcome = outcomeOf(plain, flagged);
      expect.soft(outcome, `docker ${flagged.join(' ')}`).toMatch(/^(?:effect|refused|none)$/);
      return outcome === 'none' && !exemptions.includes(`${path} --${flag.name}`);
    });
    const names = without.map(({ name }) => `\`--${name}\``);
    return names.length === 0 ? [] : [`| \`${`docker ${path}`.trim()}\` | ${names.join(', ')} |`];
  });
  expect(documentedRows('| Command | Flags without effect |')).toEqual(rows);
});
