// The one list of what a run was asked for and did not simulate. Entries come from three sides: the notes of the
// world, the engines' responses with status 501, and what programs write to standard error, whoever reads that.

import { argvOf, type Container } from '../../simulation/agent/container.ts';
import type { Swarm } from '../../simulation/cluster/swarm.ts';
import type { SwarmTypes } from '../../simulation/cluster/types.ts';
import { mainSession } from '../../simulation/container/system.ts';
import type { Endpoint } from '../../simulation/engine/http.ts';
import { serverOf } from '../../simulation/model/images/image-config.ts';
import type { NotSimulatedEntry } from '../../simulation/model/not-simulated.ts';
import { TaskState } from '../../simulation/model/state.ts';
import { isRecord } from '../base/validate.ts';
import { SimplificationWatcher } from './simplifications/watch.ts';

/** A loop can ask for any number of different things, in any number of places. */
const maxEntries = 200;
const maxLocations = 10;

export class NotSimulatedList {
  readonly #entries = new Map<string, NotSimulatedEntry>();
  readonly #listeners = new Set<(entry: NotSimulatedEntry) => void>();

  /** In the order in which they first came up. */
  get entries(): readonly NotSimulatedEntry[] {
    return [...this.#entries.values()];
  }

  /** The member of an outcome, which is absent if the list is empty. */
  get member(): { readonly notSimulated?: readonly NotSimulatedEntry[] } {
    return this.#entries.size === 0 ? {} : { notSimulated: this.entries };
  }

  /** An entry that the list has already only adds its locations. */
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

  /** Adds the lines of an error message that say that something is not simulated. */
  addMessage(text: string, location?: string, kind: NotSimulatedEntry['kind'] = 'command'): void {
    if (!saysNotSimulated.test(text)) return;
    for (const line of text.split('\n').filter((each) => saysNotSimulated.test(each)))
      this.add({ kind, ...entryOfLine(line), ...(location !== undefined && { locations: [location] }) });
  }

  /** Subscribes to new entries. Returns a function that unsubscribes. */
  listen(listener: (entry: NotSimulatedEntry) => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  watch(swarm: Swarm): void {
    swarm.watch(new SimplificationWatcher(swarm, (found) => this.add({ kind: 'simplification', ...found })));
    swarm.watch({
      note: (_, note) => {
        if (note.kind === 'store.changed') {
          for (const job of endlessJobs(swarm, note)) this.add(job);
          return;
        }
        const entry = entryOfNote(note);
        if (entry !== undefined) this.add(entry);
      },
    });
  }

  /** The engine, with its responses of status 501 added to the list. */
  watching(engine: Endpoint): Endpoint {
    const addMessage = this.addMessage.bind(this);
    return {
      *request(request) {
        const response = yield* engine.request(request);
        const { status, body } = response;
        if (status === 501 && typeof body === 'string' && body !== '') {
          const error: unknown = JSON.parse(body);
          const path = request.target.replace(/^\/v[\d.]+|\?.*/gs, '').replace(/\b[0-9a-f]{64}\b/, 'ID');
          if (isRecord(error)) addMessage(String(error.message), `${request.method} ${path}`, 'route');
        }
        return response;
      },
    };
  }
}

/** The wording by which every program says so. A remedy follows after a semicolon or a colon. */
const saysNotSimulated =
  /\b(?:is|are) not simulated\b|\b(?:simulated|supported|installed|no effect) in swarmlab\b|\bswarmlab (?:only simulates|simulates at most|builds only.*)/;

function entryOfLine(line: string): Pick<NotSimulatedEntry, 'what' | 'remedy'> {
  const text = line
    .replace(/^.*Error response from daemon: |^(?:swarmlab|WARNING|ERROR): /, '')
    .replace(/\.?\s*$/, '');
  const match = saysNotSimulated.exec(text);
  const from = match === null ? 0 : match.index + match[0].length;
  const end = text.slice(from).search(/[;:] /);
  return end < 0 ? { what: text } : { what: text.slice(0, from + end), remedy: text.slice(from + end + 2) };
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
            what: `${what}: the container keeps running`,
            remedy: describe('--exit CODE --after TIME'),
          }
        : {
            kind: 'health check',
            what: `${what}: the check passes`,
            remedy: describe('--healthy-after TIME'),
          };
    }
    case 'container.missing-variables':
      return {
        kind: 'simplification',
        what: `${note.name} keeps running, but the real image exits on an empty data directory`,
        remedy: `give one of ${note.variables.join(', ')} a value; an imported swarm has only the names`,
      };
    case 'container.internet':
      return {
        kind: 'simplification',
        what: `the internet is not simulated: a stand-in answers pings to ${note.address}`,
      };
    default:
      return undefined;
  }
}

function describe(flags: string, image = 'IMAGE'): string {
  return `say what it does with \`lab image ${image} ${flags}\``;
}

type StoreChanged = Extract<SwarmTypes['note'], { readonly kind: 'store.changed' }>;

/** The tasks of jobs that have begun to run a program which only the default profile stands for. */
function endlessJobs(swarm: Swarm, { events }: StoreChanged): readonly NotSimulatedEntry[] {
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
        what: `a job never ends, because the program of ${image} is not simulated`,
        remedy: `before the job is created, ${describe('--exit 0 --after 5s', image)}`,
      });
    }
  }
  return jobs;
}

/** A well-known server does not end on a real machine either. */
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
