// Collects everything that a run needed and swarmlab does not simulate, so that reports can list it. Such an *omission*
// comes from a note of the simulation, a response of the Engine API, or a program in a machine's shell.

import { argvOf, type Container } from '../../simulation/agent/container.ts';
import type { Swarm } from '../../simulation/cluster/swarm.ts';
import type { SwarmTypes } from '../../simulation/cluster/types.ts';
import { mainSession } from '../../simulation/container/system.ts';
import type { Endpoint, Request, Response } from '../../simulation/engine/http.ts';
import { serverOf } from '../../simulation/model/images/image-config.ts';
import type { NotSimulatedEntry, Omission } from '../../simulation/model/not-simulated.ts';
import { TaskState } from '../../simulation/model/state.ts';
import type { Place } from '../bash/status-causes.ts';
import { type Commit, watchCommits } from './events/change-feed.ts';
import { SimplificationWatcher } from './simplifications/watch.ts';

/** The list is limited, because a loop can cause any number of different omissions, in any number of places. */
const maxEntries = 200;
const maxLocations = 10;

export class NotSimulatedList {
  /** The latest omission of a command. Each occurrence is a new object, even if the list already has that omission. */
  latestCommand: Omission | undefined;
  readonly #entries = new Map<string, NotSimulatedEntry>();
  readonly #listeners = new Set<(entry: NotSimulatedEntry) => void>();
  #simplifications: SimplificationWatcher | undefined;

  /** In the order in which they first came up. */
  get entries(): readonly NotSimulatedEntry[] {
    return [...this.#entries.values()];
  }

  /** The field `notSimulated`, to spread into the result of a run. The field is absent if the list is empty. */
  get member(): { readonly notSimulated?: readonly NotSimulatedEntry[] } {
    return this.#entries.size === 0 ? {} : { notSimulated: this.entries };
  }

  /** Adds an entry. If the list already has one with the same `what`, merges the new locations into that entry. */
  add(entry: NotSimulatedEntry): void {
    const known = this.#entries.get(entry.what);
    if (known === undefined && this.#entries.size >= maxEntries) return;
    const locations = [...new Set([...(known?.locations ?? []), ...(entry.locations ?? [])])];
    this.#entries.set(entry.what, {
      ...entry,
      ...known,
      ...(locations.length > 0 && { locations: locations.slice(0, maxLocations) }),
    });
    if (known === undefined) for (const listener of this.#listeners) listener(entry);
  }

  /** Adds the omission of a command. @param place the line of the script */
  addCommand(omission: Omission, place?: Place): void {
    this.latestCommand = { ...omission };
    const locations = place && [`${place.file}: line ${place.line}`];
    this.add({ kind: 'command', ...omission, ...(locations && { locations }) });
  }

  /** Subscribes to new entries. Returns a function that unsubscribes. */
  listen(listener: (entry: NotSimulatedEntry) => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  /**
   * Starts to collect the omissions of a swarm.
   * @param original if `swarm` is a copy, the list of the original world, whose entries and watcher state are copied
   */
  watch(swarm: Swarm, original?: NotSimulatedList): void {
    for (const entry of original?.entries ?? []) this.add(entry);
    this.#simplifications = new SimplificationWatcher(
      swarm,
      (found) => this.add({ kind: 'simplification', ...found }),
      original === undefined ? undefined : original.#simplifications,
    );
    swarm.watch(this.#simplifications);
    watchCommits(swarm.world, (commit) => {
      for (const job of endlessJobs(swarm, commit)) this.add(job);
    });
    swarm.watch({
      note: (_, note) => {
        const entry = entryOfNote(note);
        if (entry !== undefined) this.add(entry);
      },
    });
  }

  /** Wraps an engine, so that the omissions in its responses are added to the list. */
  watching(engine: Endpoint): Endpoint {
    return onOmission(engine, (omission, { method, target }, { status }) => {
      const path = target.replace(/^\/v[\d.]+|\?.*/gs, '').replace(/\b[0-9a-f]{64}\b/, 'ID');
      const route = `${method} ${path}`;
      this.add({
        ...omission,
        subject: route,
        ...(status === 501 ? { kind: 'route', locations: [route] } : { kind: 'command' }),
      });
    });
  }
}

/** Wraps an engine, so that `listener` is called for each response that has an omission. */
export function onOmission(
  engine: Endpoint,
  listener: (omission: Omission, request: Request, response: Response) => void,
): Endpoint {
  return {
    ...engine,
    *request(request) {
      const response = yield* engine.request(request);
      if (response.omission !== undefined) listener(response.omission, request, response);
      return response;
    },
  };
}

function entryOfNote(note: SwarmTypes['note']): NotSimulatedEntry | undefined {
  switch (note.kind) {
    case 'not-simulated':
      return { ...note, kind: 'simplification' };
    case 'container.not-simulated': {
      const what = `the ${note.role} of ${note.name} was not run, because ${note.what} is not simulated`;
      return note.role === 'command'
        ? {
            kind: 'container command',
            subject: note.name,
            what: `${what}: the container keeps running`,
            remedy: describe('--exit CODE --after TIME'),
          }
        : {
            kind: 'health check',
            subject: note.name,
            what: `${what}: the check passes`,
            remedy: describe('--healthy-after TIME'),
          };
    }
    case 'container.omission':
      return { kind: 'command', ...note.omission };
    case 'container.internet':
      return {
        kind: 'simplification',
        id: 'internet-stand-in',
        what: `the internet is not simulated: a stand-in answers pings to ${note.address}`,
      };
    default:
      return undefined;
  }
}

function describe(flags: string, image = 'IMAGE'): string {
  return `say what it does with \`lab image ${image} ${flags}\``;
}

/** Returns an entry for each running job task in a commit that will never end, as its program is not simulated. */
function endlessJobs(swarm: Swarm, { events }: Commit): readonly NotSimulatedEntry[] {
  const jobs: NotSimulatedEntry[] = [];
  for (const event of events) {
    if (event.kind !== 'task' || event.action !== 'update') continue;
    if (event.after.jobIteration === undefined || event.after.status.state !== TaskState.Running) continue;
    for (const { name } of swarm.machines) {
      const container = swarm.memoryOf(name)?.daemon.containers.get(event.after.id);
      if (container === undefined || !neverEnds(container)) continue;
      const image = container.config.image.replace(/@.*/, '');
      jobs.push({
        kind: 'job',
        subject: image,
        what: `a job never ends, because the program of ${image} is not simulated`,
        remedy: `before the job is created, ${describe('--exit 0 --after 5s', image)}`,
      });
    }
  }
  return jobs;
}

/** Whether a container runs forever only for lack of a simulated program. A well-known server never ends anyway. */
function neverEnds(container: Container): boolean {
  const { phase, behaviour, commands, image } = container;
  const isServer = serverOf(image) !== undefined && argvOf(container).length === 0;
  return (
    phase === 'running' &&
    behaviour.run === undefined &&
    !commands?.table.sessions.has(mainSession) &&
    !isServer
  );
}
