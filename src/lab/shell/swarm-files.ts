// Converts between the swarm state on a machine's simulated disk and the files of /var/lib/docker/swarm. The
// files have Docker's names. The keys, the Raft log and the task database hold the disk's records in
// swarmlab's own encoding, and the node certificate holds a checksum that ties them together.

import { advertisedAddress } from '../../simulation/cluster/membership/address.ts';
import type { Identity, SwarmTypes } from '../../simulation/cluster/types.ts';
import { managerFiles } from '../../simulation/manager/storage.ts';
import { decodeBase64, encodeBase64 } from '../../simulation/model/encoding/base64.ts';
import { sha256 } from '../../simulation/model/encoding/sha256.ts';
import { decodeGraph, type EncodedGraph, encodeGraph } from '../../simulation/sim/codec.ts';
import type { DiskContent } from '../../simulation/sim/disk.ts';

/** Files of the simulated disk, by name. */
export type SwarmState = DiskContent<SwarmTypes['record']>;

const keyFile = 'certificates/swarm-node.key';
const certificateFile = 'certificates/swarm-node.crt';
const rootFile = 'certificates/swarm-root-ca.crt';
const logFile = 'raft/wal-v3-encrypted/0000000000000000-0000000000000000.wal';
/** The only file that may be missing from a valid folder: the agent creates a new one. */
const tasksFile = 'worker/tasks.db';

/** The paths of all files, relative to the folder. */
export const swarmPaths: readonly string[] = [
  certificateFile,
  keyFile,
  rootFile,
  'docker-state.json',
  logFile,
  'state.json',
  tasksFile,
];

/** The file that holds a file of the disk; undefined if it is not swarm state. */
export function pathOfDiskFile(name: string): string | undefined {
  if (managerFiles.includes(name)) return logFile;
  if (name.startsWith('agent/task/')) return tasksFile;
  return ['node/identity', 'node/lock', 'agent/managers'].includes(name) ? keyFile : undefined;
}

function identityIn(state: SwarmState): Identity | undefined {
  return state.flatMap(([, [first]]) => (first?.kind === 'node.identity' ? first.identity : []))[0];
}

/**
 * The files of a node's folder, by path; none outside a swarm. Their content is computed on demand.
 * @param addressOf the IP address of a machine
 */
export function filesOfState(
  state: SwarmState,
  addressOf: (host: string) => string,
): ReadonlyMap<string, () => string> {
  const identity = identityIn(state);
  if (identity === undefined) return new Map();
  const encoded = (path: string): string =>
    encodeBase64(JSON.stringify(encodeGraph(state.filter(([name]) => pathOfDiskFile(name) === path))));
  const isManager = state.some(([name]) => pathOfDiskFile(name) === logFile);
  const key = (): string => pem('PRIVATE KEY', encoded(keyFile));
  const log = (): string => (isManager ? encoded(logFile) : '');
  const managers = state
    .flatMap(([, [first]]) => (first?.kind === 'managers' ? first.managers : []))
    .map(({ nodeId, host }) => ({ node_id: nodeId, addr: advertisedAddress({ addr: addressOf(host) }, {}) }));
  const settings = {
    ListenAddr: identity.listen ?? '0.0.0.0:2377',
    AdvertiseAddr: identity.advertised ?? '',
    JoinInProgress: false,
  };
  const files = new Map([
    [certificateFile, () => certificateOf(key(), log())],
    [keyFile, key],
    [rootFile, () => pem('CERTIFICATE', encodeBase64('swarm-ca'))],
    ['docker-state.json', () => JSON.stringify(settings)],
    ['state.json', () => JSON.stringify(managers)],
    [tasksFile, () => sealed(identity, encoded(tasksFile))],
  ]);
  return isManager ? files.set(logFile, log) : files;
}

/**
 * The inverse of `filesOfState`.
 * @param files their content, by path
 * @returns undefined unless the files are one complete and unchanged folder, or none at all
 */
export function stateOfFiles(
  files: ReadonlyMap<string, string>,
  addressOf: (host: string) => string,
): SwarmState | undefined {
  if (files.size === 0) return [];
  const [key = '', log = '', tasks] = [keyFile, logFile, tasksFile].map((path) => files.get(path));
  if (files.get(certificateFile) !== certificateOf(key, log)) return undefined;
  const state = [...decode(key.replaceAll(/-----.*|\n/g, '')), ...(log === '' ? [] : decode(log))];
  const identity = identityIn(state);
  const isIntact = [...filesOfState(state, addressOf)].every(
    ([path, content]) =>
      [certificateFile, keyFile, logFile, tasksFile].includes(path) || files.get(path) === content(),
  );
  if (identity === undefined || !isIntact) return undefined;
  if (tasks === undefined) return state;
  const [, payload = ''] = tasks.split('\n');
  return tasks === sealed(identity, payload) ? [...state, ...decode(payload)] : undefined;
}

function decode(encoded: string): SwarmState {
  const graph: EncodedGraph<SwarmState> = JSON.parse(decodeBase64(encoded));
  return decodeGraph(graph);
}

function certificateOf(key: string, log: string): string {
  return pem('CERTIFICATE', encodeBase64(sha256(`${key}\n${log}`)));
}

function sealed({ nodeId }: Identity, payload: string): string {
  return `${sha256(nodeId + payload)}\n${payload}`;
}

function pem(type: string, base64: string): string {
  return `-----BEGIN ${type}-----\n${base64.replaceAll(/.{1,64}/g, '$&\n')}-----END ${type}-----\n`;
}
