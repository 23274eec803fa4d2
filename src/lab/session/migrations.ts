// Migrations of saved sessions (docs/dev/determinism.md). Each takes a session in the previous format, with its
// world as plain data, and modifies it in place. A released migration must never change.

import { isRecord } from '../../simulation/model/is-record.ts';
import { defaultSeed, legacySeed } from '../../simulation/sim/seed.ts';
import {
  booleanOf,
  type Fields,
  fieldsOf,
  listOf,
  mapOf,
  numberOf,
  objectsIn,
  rowsOf,
  textOf,
} from './fields.ts';
import { markInitialisedVolumes } from './initialised-volumes.ts';
import { addSwarmIdentities } from './swarm-identities.ts';

export type Migration = (session: Fields) => void;

/** The first migrates format 1 to format 2, and so on. */
export const migrations: readonly Migration[] = [
  (session) => {
    splitWorld(session);
    groupSettings(session);
    moveImages(session);
  },
  // Format 3 only adds fields: the dependencies of images, and data imported from a real swarm.
  () => {},
  // Format 4 only adds: standalone containers, containers' files, built images, file servers, firewalls and the
  // validity of certificates.
  () => {},
  // Format 5 only adds commands to the journal: renaming and updating a container, and copying its files.
  () => {},
  // Format 6 only adds: settings of containers, endpoints and networks, and the ways in which a daemon ends.
  () => {},
  // Format 7 only adds to the journal: dropping or delaying one message, and expiring an election timeout.
  () => {},
  // Format 8 only adds, such as the handing over of leadership to the journal.
  () => {},
  // Format 9 only adds, such as the programs of services.
  () => {},
  separateCommands,
  // Format 11 only adds: the senders of inputs in the journal, and the options of a proxy's routes.
  () => {},
  // Format 12 only adds: changed addresses, and whether a task's service had an endpoint spec.
  () => {},
  moveSlowJoins,
  renameUpdaterState,
  // Format 15 only adds: the platforms of a built image.
  () => {},
  // Format 16 only adds: the Raft ticks of clusters and machines.
  () => {},
  // Format 17 only adds: the new seed of a clone.
  () => {},
  markLegacySeeds,
  keepNewRacesHarmless,
  // Format 20 also adds listen addresses, root rotations and the starts of Docker.
  (session) => {
    addSwarmIdentities(session);
    markInitialisedVolumes(session);
  },
  // Format 21 only adds: settings, and the playground's files, logins and pause.
  () => {},
  dropInitialSyncs,
];

/**
 * In format 22, a node's first requests no longer wait for a sync with its peers, so the events of such a sync go. The
 * client of a request that was waiting retransmits it.
 */
function dropInitialSyncs(session: Fields): void {
  const memory = fieldsOf(fieldsOf(fieldsOf(session, 'swarm'), 'world'), 'memory');
  const isKept = (event: Fields): boolean => {
    const { kind, what } = fieldsOf(event, 'body');
    return kind !== 'gossip.recall' && what !== 'recall' && what !== 'introduction';
  };
  memory.queue = rowsOf(memory, 'queue').filter(isKept);
  memory.resumed = rowsOf(memory, 'resumed').filter(isKept);
  for (const program of rowsOf(memory, 'programs'))
    program.backlog = rowsOf(program, 'backlog').filter(isKept);
}

/** Format 19 adds three races. An earlier session has taken their harmless sides, and so must a plan of its commands. */
function keepNewRacesHarmless(session: Fields): void {
  const beginning = fieldsOf(session, 'beginning');
  if (beginning.seed === defaultSeed) return;
  beginning.races ??= ['extra-slot', 'short-rollback', 'leftover-tasks', 'early-updater'];
  const lasting = fieldsOf(fieldsOf(fieldsOf(session, 'swarm'), 'world'), 'lasting');
  lasting.races ??= { modes: new Map(), met: [] };
  const races = fieldsOf(lasting, 'races');
  const added = ['leaked-dispatcher', 'deploy-order', 'removed-slot'].map((name) => [name, 'never'] as const);
  races.modes = new Map([...mapOf(races, 'modes'), ...added]);
}

/** Format 18 derives other streams from a seed, so earlier seeds get the suffix that keeps their runs. Its other changes only add. */
function markLegacySeeds(session: Fields): void {
  const lasting = fieldsOf(fieldsOf(fieldsOf(session, 'swarm'), 'world'), 'lasting');
  const given = rowsOf(lasting, 'journal').map((entry) => fieldsOf(entry, 'input').fault);
  const pending = rowsOf(lasting, 'inputs').map(({ body }) => body);
  // A pending input may be the same object as its entry in the journal.
  const reseeds = new Set([...given, ...pending].filter(isRecord).filter(({ kind }) => kind === 'reseed'));
  const beginning = fieldsOf(session, 'beginning');
  for (const fields of [beginning, lasting, ...reseeds]) fields.seed = legacySeed(textOf(fields, 'seed'));
  if (typeof lasting.currentSeed === 'string') lasting.currentSeed = legacySeed(lasting.currentSeed);
}

/** Format 14 renames the fields and phases of the updater, so that a saved update continues under the new names. */
function renameUpdaterState(session: Fields): void {
  const { memory } = fieldsOf(fieldsOf(session, 'swarm'), 'world');
  for (const updates of objectsIn(memory)) {
    if (!(updates.stirred instanceof Set)) continue;
    rename(updates, { stirred: 'pending' });
    for (const update of valuesOf(updates, 'active')) {
      for (const task of valuesOf(update, 'made')) rename(task, { upAt: 'startedAt' });
      for (const part of [update, ...valuesOf(update, 'lanes')]) {
        rename(part, updaterFields);
        part.phase = updaterPhases[textOf(part, 'phase')] ?? part.phase;
      }
    }
  }
}

type NewNames = Readonly<Record<string, string>>;

const updaterFields: NewNames = {
  made: 'createdTasks',
  gates: 'awaitingStart',
  acting: 'isFailureActionQueued',
  window: 'monitoringPeriod',
  next: 'nextSlot',
  idle: 'idleWorkers',
  ended: 'endedTasks',
  failed: 'failedTasks',
  watchTimer: 'monitorTimer',
  restTimer: 'delayTimer',
  seen: 'firstState',
};

const updaterPhases: NewNames = {
  feeding: 'assigning',
  draining: 'awaiting workers',
  watching: 'monitoring',
  parked: 'awaiting start',
  'coming up': 'starting',
  resting: 'delaying',
};

function rename(fields: Fields, names: NewNames): void {
  for (const [from, to] of Object.entries(names)) {
    if (from in fields) fields[to] = fields[from];
    Reflect.deleteProperty(fields, from);
  }
}

function valuesOf(fields: Fields, name: string): Fields[] {
  return [...mapOf(fields, name).values()].filter(isRecord);
}

/** Format 13 stores the sides of races in the world. Before, `lab slow-joins` set a flag of each machine. */
function moveSlowJoins(session: Fields): void {
  const lasting = fieldsOf(fieldsOf(fieldsOf(session, 'swarm'), 'world'), 'lasting');
  const configs = rowsOf(lasting, 'hosts').map((host) => fieldsOf(host, 'config'));
  if (configs.some(({ slowJoins }) => slowJoins === true))
    lasting.races = { modes: new Map([['slow-joins', 'always']]), met: [] };
}

/** Format 10 stores the command of a story line in a field of its own. Its other changes only add. */
function separateCommands(session: Fields): void {
  session.story = rowsOf(session, 'story').map((line) => {
    const [, command] = /^on \S+: (.*)$/s.exec(textOf(line, 'text')) ?? [];
    return line.kind === 'command' && command !== undefined ? { ...line, command } : line;
  });
}

/**
 * Format 2 separates a world's durable state from the volatile state of its programs, and renames the `disk`
 * fault to `slow-disk`. The programs of a format 1 world are restarted, so the state that must survive the
 * restart is extracted from their volatile state.
 */
function splitWorld(session: Fields): void {
  const swarm = fieldsOf(session, 'swarm');
  const world = fieldsOf(swarm, 'world');
  const agenda = fieldsOf(world, 'agenda');
  const inputs = rowsOf(agenda, 'queue').filter(({ kind }) => kind === 'fault' || kind === 'command');
  const journal = rowsOf(world, 'journal');
  for (const event of inputs) if (event.kind === 'fault') renameSlowDisk(fieldsOf(event, 'body'));
  for (const entry of journal) {
    const input = fieldsOf(entry, 'input');
    if (input.kind === 'fault') renameSlowDisk(fieldsOf(input, 'fault'));
  }
  const lasting = {
    seed: textOf(world, 'seed'),
    now: numberOf(world, 'now'),
    handled: numberOf(world, 'handled'),
    seq: numberOf(agenda, 'seq'),
    digest: listOf(world, 'digest'),
    hosts: rowsOf(world, 'hosts').map(durableHost),
    links: rowsOf(world, 'links'),
    streams: listOf(world, 'streams'),
    journal,
    inputs,
  };
  session.story = [];
  session.swarm = {
    memoryForm: 'format 1',
    world: { lasting, memory: { programs: [], queue: [], resumed: [], cancelled: [] } },
    shape: rowsOf(swarm, 'shape'),
    preVote: booleanOf(swarm, 'preVote'),
    lastCommand: numberOf(swarm, 'lastCommand'),
  };
}

function renameSlowDisk(fault: Fields): void {
  if (fault.kind === 'disk') fault.kind = 'slow-disk';
}

function durableHost(host: Fields): Fields {
  const up = booleanOf(host, 'up');
  const disk = fieldsOf(host, 'disk');
  return {
    name: textOf(host, 'name'),
    config: fieldsOf(host, 'config'),
    up,
    paused: booleanOf(host, 'paused'),
    boots: numberOf(host, 'boots'),
    clock: fieldsOf(host, 'clock'),
    closed: host.closed,
    disk: {
      synced: mapOf(disk, 'synced'),
      unsynced: rowsOf(disk, 'unsynced'),
      syncs: listOf(disk, 'syncs'),
      busyUntil: numberOf(disk, 'busyUntil'),
      syncLatency: numberOf(disk, 'syncLatency'),
    },
    kept: up ? survivingNodeState(fieldsOf(host, 'state')) : undefined,
  };
}

function survivingNodeState(memory: Fields): Fields | undefined {
  if (memory.role !== 'node') return undefined;
  const agent = memory.agent === undefined ? undefined : fieldsOf(memory, 'agent');
  const containers = agent === undefined ? [] : [...mapOf(agent, 'containers').values()].filter(isRecord);
  const manager = memory.manager === undefined ? undefined : fieldsOf(memory, 'manager');
  return {
    unlocked: memory.locked === undefined,
    election: manager && ticksToElection(fieldsOf(manager, 'raft')),
    containers: containers
      .filter(({ phase, startError }) => (phase === 'running' || phase === 'exited') && startError === '')
      .map((container) => Object.fromEntries(survivingContainerFields.map((key) => [key, container[key]]))),
  };
}

function ticksToElection(raft: Fields): number {
  if (raft.role === 'leader') return 0;
  return numberOf(raft, 'randomizedElectionTimeout') - numberOf(raft, 'electionElapsed');
}

const survivingContainerFields = [
  ...['taskId', 'id', 'behaviour', 'healthCheck', 'files', 'phase', 'pid', 'startedAt', 'exitCode'],
  ...['outOfMemory', 'health', 'written', 'wroteAt'],
];

/**
 * Format 2 moves the container settings that are not simulated into one field, `settings`, in API form. Empty
 * settings are omitted, as the engine does. Otherwise the next update would see a change and replace the tasks.
 */
function groupSettings(session: Fields): void {
  for (const spec of objectsIn(session.swarm)) {
    if (!('registryAuth' in spec && 'mounts' in spec)) continue;
    const { dns, privileges, sysctls, ulimits } = spec;
    const settings = withoutEmpty({
      Groups: spec.groups,
      Privileges: isRecord(privileges) ? privilegesOf(privileges) : undefined,
      Init: spec.init,
      OpenStdin: spec.openStdin,
      ReadOnly: spec.readOnly,
      Hosts: spec.hosts,
      DNSConfig: isRecord(dns) ? withoutEmpty(capitalizeKeys(dns)) : undefined,
      Isolation: spec.isolation,
      Sysctls: Array.isArray(sysctls) ? Object.fromEntries(sysctls) : undefined,
      CapabilityAdd: spec.capabilityAdd,
      CapabilityDrop: spec.capabilityDrop,
      Ulimits: Array.isArray(ulimits) ? ulimits.filter(isRecord).map(capitalizeKeys) : undefined,
      OomScoreAdj: spec.oomScoreAdj,
    });
    for (const key of looseSettings) Reflect.deleteProperty(spec, key);
    if (Object.keys(settings).length > 0) spec.settings = settings;
  }
}

const looseSettings = [
  ...['groups', 'privileges', 'init', 'openStdin', 'readOnly', 'hosts', 'dns', 'isolation', 'sysctls'],
  ...['capabilityAdd', 'capabilityDrop', 'ulimits', 'oomScoreAdj'],
];

function privilegesOf({ credentialSpec, seLinux, seccomp, appArmor, noNewPrivileges }: Fields): Fields {
  const source = isRecord(credentialSpec)
    ? capitalizeKeys({ [textOf(credentialSpec, 'kind')]: credentialSpec.source })
    : undefined;
  return {
    CredentialSpec: source === undefined ? null : { Config: '', File: '', Registry: '', ...source },
    SELinuxContext: isRecord(seLinux) ? capitalizeKeys(seLinux) : null,
    ...(isRecord(seccomp) && { Seccomp: withoutEmpty(capitalizeKeys(seccomp)) }),
    ...(isRecord(appArmor) && { AppArmor: withoutEmpty(capitalizeKeys(appArmor)) }),
    NoNewPrivileges: noNewPrivileges,
  };
}

/** `nameservers` becomes `Nameservers`. */
function capitalizeKeys(fields: Fields): Fields {
  return Object.fromEntries(
    Object.entries(fields).map(([key, value]) => [key.charAt(0).toUpperCase() + key.slice(1), value]),
  );
}

function withoutEmpty(fields: Fields): Fields {
  const isFilled = (value: unknown): boolean =>
    value !== undefined && value !== '' && !(Array.isArray(value) && value.length === 0);
  return Object.fromEntries(Object.entries(fields).filter(([, value]) => isFilled(value)));
}

/** Format 2 stores each image in a file of its own, named by its digest and listing all its references. */
function moveImages(session: Fields): void {
  const { lasting } = fieldsOf(fieldsOf(session, 'swarm'), 'world');
  for (const host of isRecord(lasting) ? rowsOf(lasting, 'hosts') : []) {
    const disk = fieldsOf(host, 'disk');
    const images = new Map<string, Fields>();
    const files = new Map<unknown, unknown>();
    for (const [file, content] of mapOf(disk, 'synced')) {
      const moved = isRecord(content) ? movedImage(images, rowsOf(content, 'records')) : undefined;
      if (moved === undefined) files.set(file, content);
      else files.set(moved.file, { records: moved.records, torn: false });
    }
    disk.synced = files;
    for (const write of rowsOf(disk, 'unsynced')) {
      if (write.kind === 'replace') Object.assign(write, movedImage(images, rowsOf(write, 'records')));
    }
  }
}

/** @param images the images moved so far, by digest; one image may have had several names */
function movedImage(
  images: Map<string, Fields>,
  [record]: readonly Fields[],
): { readonly file: string; readonly records: readonly Fields[] } | undefined {
  if (record?.kind !== 'image') return undefined;
  const [name, digest] = [textOf(record, 'name'), textOf(record, 'digest')];
  const known = images.get(digest);
  const repository = name.replace(/(@|:[^:/]*$).*/, '');
  const references = new Set([...(known === undefined ? [] : listOf(known, 'references')), name]);
  references.add(`${repository}@${digest}`);
  const image = { digest, name: known?.name ?? name, references: [...references] };
  images.set(digest, image);
  return { file: `image/${digest}`, records: [{ kind: 'image', image }] };
}
