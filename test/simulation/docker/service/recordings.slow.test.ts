// Compares `docker service` with recordings of docker 28.2.2 against canned responses. recordings/ holds the
// output, the exit code, the requests in order and the responses. Command lines are omitted if the real
// client's requests vary between runs because of Go's random map order.

import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import {
  type Credential,
  type DockerConfig,
  emptyConfig,
} from '../../../../src/simulation/docker/process.ts';
import { type CannedResponse, FakeEngine } from '../fake-engine.ts';
import { runProcess } from '../run-process.ts';

interface Recording {
  readonly args: readonly string[];
  readonly env?: Readonly<Record<string, string>>;
  /** Formats by their keys, and credentials. */
  readonly config?: Readonly<Record<string, unknown>>;
  /** Seconds until Ctrl-C. */
  readonly interruptedAfter?: number;
  /** Method and target, `X-Registry-Auth`, body, and the name of the response. Excludes the ping. */
  readonly exchanges: readonly (readonly [request: string, auth: string, body: string, answer: string])[];
  readonly ping?: string;
  readonly stdout: string;
  readonly stderr: string;
  readonly exitCode: number;
}

/** One recording file: the responses by name, the recorded commands and the time of recording. */
interface RecordingFile {
  readonly now: number;
  readonly answers: ReadonlyMap<string, CannedResponse>;
  readonly recordings: readonly Recording[];
}

/**
 * Each recording file, its description and its minimum number of command lines, so that an emptied file
 * cannot pass.
 */
const recordingFiles = [
  ['create', 'every flag of service create, valid and invalid', 340],
  ['values', 'ports and mounts in all their forms', 159],
  ['edges', 'almost valid values, registries, old engines', 158],
  ['update', 'service update on existing specs', 274],
  ['shown', 'help, ls, ps, inspect, rm, scale, rollback', 179],
  ['services', 'random services: listed, inspected, updated', 51],
  ['lists', 'columns, templates, error responses', 59],
  ['logs', 'lines, frames, timestamps', 80],
  ['progress', 'waiting for services and jobs of every kind', 53],
] as const;

const files = {
  'env.txt': 'K1=v1\n# c\nK2\n  K3=v3\nHOME\n',
  'env2.txt': 'A=2\nK1=z\n',
  'badenv.txt': 'bad line\n',
  'eq.txt': '=x\n',
  'cwdempty.txt': '',
};

describe('docker service does what docker 28.2.2 does', () => {
  test.each(recordingFiles)('%s: %s', (name, _, minCount) => {
    const tape = readRecordingFile(name);
    expect(tape.recordings.length).toBeGreaterThanOrEqual(minCount);
    const wrong = tape.recordings.flatMap((recording) => {
      const real = expected({
        ...recording,
        // On purpose, an option of a later client names its release.
        stderr: recording.stderr.replace(
          "invalid field 'bind-create-src' must be a key=value pair",
          'bind-create-src needs Docker 29.3.0 or later: start the swarm with --engine 29',
        ),
      });
      const ours = replay(recording, tape);
      return JSON.stringify(real) === JSON.stringify(ours) ? [] : [{ args: recording.args, ours, real }];
    });
    expect(wrong).toEqual([]);
  });
});

/** The output and requests of swarmlab's client, given the recorded responses. */
function replay(recording: Recording, { answers, now }: RecordingFile): unknown {
  const { args, env, interruptedAfter = Number.POSITIVE_INFINITY } = recording;
  const left = [...recording.exchanges];
  const ping = answers.get(recording.ping ?? '');
  const engine = new FakeEngine({
    headers: { 'api-version': null, ...ping?.headers },
    head: ping?.status ?? 418,
    answers: () => answers.get(left.shift()?.[3] ?? ''),
  });
  const { stdout, stderr, exitCode } = runProcess(args, {
    endpoint: engine,
    env: { HOME: '/home/user', ...env },
    folder: '/srv/project',
    files,
    now,
    config: { ...emptyConfig(), ...configOf(recording) },
    interrupted: (passed) => passed >= interruptedAfter * 1_000_000,
  });
  const requests = engine.requests.map(({ method, target, headers, body }) => [
    `${method} ${target}`,
    headers.get('x-registry-auth') ?? '',
    normalizeJson(body),
  ]);
  return { stdout, stderr, exitCode, requests };
}

function configOf({ config = {} }: Recording): Partial<DockerConfig> {
  const { credentials = {}, ...formats } = config;
  return {
    formats: new Map(Object.entries(formats).map(([key, format]) => [key, String(format)])),
    logins: new Map([
      ['', new Map(Object.entries(credentials ?? {}).map(([key, value]) => [key, credentialOf(value)]))],
    ]),
  };
}

function credentialOf(value: unknown): Credential {
  const { username, password } = Object(value);
  return { username: String(username), password: String(password) };
}

function expected({ exchanges, stdout, stderr, exitCode }: Recording): unknown {
  const requests = exchanges.map(([request, auth, body]) => [request, auth, normalizeJson(body)]);
  return { stdout, stderr, exitCode, requests };
}

/** Normalizes JSON: keeps the key order and drops unnecessary escapes. */
function normalizeJson(body: string): string {
  return body === '' ? '' : JSON.stringify(JSON.parse(body));
}

function readRecordingFile(name: string): RecordingFile {
  const text = readFileSync(new URL(`recordings/${name}.jsonl`, import.meta.url), 'utf8');
  const [head = '', ...lines] = text.split('\n').filter((line) => line !== '');
  const { now }: { now: number } = JSON.parse(head);
  const answers = new Map<string, CannedResponse>();
  const recordings: Recording[] = [];
  for (const line of lines) {
    const entry: Recording | (CannedResponse & { readonly answer: string }) = JSON.parse(line);
    if ('answer' in entry) answers.set(entry.answer, entry);
    else recordings.push(entry);
  }
  return { now, answers, recordings };
}
