// /etc/docker/daemon.json, which a daemon reads when it starts (moby: daemon/config/config.go). Only the labels and the
// generic resources are simulated.

import { ParseFailure } from '../../model/failure.ts';
import { parseGenericTerms } from '../../model/generic-resources.ts';
import { isRecord } from '../../model/is-record.ts';
import { makeLabels, splitPair } from '../../model/labels.ts';
import type { NodeDescription } from '../../model/objects.ts';
import type { GenericResource, Labels } from '../../model/spec.ts';
import type { Context } from '../../sim/context.ts';
import { type DiskContent, readFile } from '../../sim/disk.ts';
import type { SimEvent } from '../../sim/event.ts';
import type { NodeConfig, NodeMemory, SwarmTypes, SwarmWorld } from '../types.ts';

export const daemonJsonPath = '/etc/docker/daemon.json';

/** Its name on the disk. The daemon never writes this file, so a user may replace it while the daemon runs. */
const diskFile = 'daemon.json';

export interface DaemonSettings {
  readonly labels: Labels;
  readonly generic: readonly GenericResource[];
  /** The keys that are not simulated. */
  readonly otherKeys: readonly string[];
}

/** The disk's form of the file, which is that of any other file of the machine. @param text undefined removes it */
export function daemonJsonFiles(text: string | undefined): DiskContent<SwarmTypes['record']> {
  return [
    [diskFile, text === undefined ? [] : [{ kind: 'volume', name: daemonJsonPath, entries: [['', text]] }]],
  ];
}

/** Which of a machine's files an event replaces, if any. */
export function replacedBy(body: SimEvent<SwarmTypes>['body']): 'daemon.json' | 'swarm folder' | undefined {
  if (body.kind !== 'write-files') return undefined;
  return body.files[0]?.[0] === diskFile ? 'daemon.json' : 'swarm folder';
}

/** The text in the records of the file. Undefined if there is no such file. */
export function daemonJsonText([record]: readonly SwarmTypes['record'][]): string | undefined {
  return record?.kind === 'volume' ? record.entries[0]?.[1] : undefined;
}

export function daemonJsonOf(world: SwarmWorld, host: string): string | undefined {
  return daemonJsonText(readFile(world.hostOf(host).disk, diskFile).records);
}

export function readDaemonJson(context: Context<SwarmTypes>): DaemonSettings | ParseFailure | undefined {
  return parseDaemonJson(daemonJsonText(context.read(diskFile).records));
}

/** Undefined for a missing or blank file. A failure says why the daemon does not start with this file. */
export function parseDaemonJson(text = ''): DaemonSettings | ParseFailure | undefined {
  if (text.trim() === '') return undefined;
  try {
    const { labels, 'node-generic-resources': generic, ...others } = objectOf(text);
    return {
      labels: parseLabels(stringsOf('labels', labels)),
      generic: parseGenericTerms(stringsOf('node-generic-resources', generic)),
      otherKeys: Object.keys(others),
    };
  } catch (error) {
    if (error instanceof ParseFailure) return error;
    throw error;
  }
}

function objectOf(text: string): Readonly<Record<string, unknown>> {
  let value: unknown;
  try {
    value = JSON.parse(text) ?? {};
  } catch {
    // The message of the error differs between JavaScript engines.
    throw new ParseFailure('it is not valid JSON');
  }
  if (!isRecord(value)) throw new ParseFailure('it is not a JSON object');
  return value;
}

function stringsOf(key: string, value: unknown): readonly string[] {
  const list = value ?? [];
  if (Array.isArray(list) && list.every((each) => typeof each === 'string')) return list;
  throw new ParseFailure(`"${key}" is not a list of strings such as ["name=value"]`);
}

/** moby: `ValidateLabel` and `GetConflictFreeLabels`. */
function parseLabels(texts: readonly string[]): Labels {
  const labels = new Map<string, string>();
  for (const text of texts) {
    if (!text.includes('=')) throw new ParseFailure(`the label "${text}" is not of the form name=value`);
    if (/^(?:com\.docker|io\.docker|org\.dockerproject)\./i.test(text))
      throw new ParseFailure(`the label "${text}" is in a namespace that Docker reserves`);
    const [key, value] = splitPair(text);
    if ((labels.get(key) ?? value) !== value) throw new ParseFailure(`the label "${key}" has two values`);
    labels.set(key, value);
  }
  return makeLabels(labels);
}

/** Ends a daemon that has just found its file to be invalid. */
export function refuseToStart(
  context: Context<SwarmTypes>,
  memory: NodeMemory,
  { message }: ParseFailure,
): void {
  memory.shutdown = { phase: 'exit', deadline: context.now(), restart: false };
  context.exit({});
  context.note({
    kind: 'not-simulated',
    id: 'daemon-json',
    subject: context.host,
    what: `Docker did not start with the daemon.json of ${context.host} (${message}), and systemd's further attempts are not simulated`,
    remedy: 'correct the file',
  });
}

/** What a running daemon reports about its machine. The file overrides the machine's own label or kind of resource. */
export function describeDaemon(
  { description }: NodeConfig,
  { daemonJson }: Pick<NodeMemory, 'daemonJson'>,
): NodeDescription {
  if (daemonJson === undefined) return description;
  const { labels, generic } = daemonJson;
  const { resources, engineLabels } = description;
  const kept = resources.generic.filter(({ kind }) => !generic.some((each) => each.kind === kind));
  return {
    ...description,
    engineLabels: makeLabels([...engineLabels, ...labels]),
    resources: { ...resources, generic: [...kept, ...generic] },
  };
}
