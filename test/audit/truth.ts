// What is true at the end of a history. It comes from polls, and from docker commands and requests in clones of the
// lab, as a user would find it out.

import { compileFunction } from 'node:vm';
import { createLab } from 'swarmlab';
import { type SwarmState, SwarmView } from '../../src/simulation/cluster/swarm-view.ts';
import { millisecond } from '../../src/simulation/model/duration.ts';
import { futureOf } from './checks/forecast.ts';
import { type History, historyBegins, historyCode, requestCode } from './history.ts';
import { machineNames } from './incident.ts';
import { everyService, poll, snapshotOf } from './polling.ts';

export type Truth = ReturnType<typeof truthOf>;

function once<Key, Value>(compute: (key: Key) => Value): (key: Key) => Value {
  const known = new Map();
  return (key) => (known.has(key) ? known : known.set(key, compute(key))).get(key);
}

/** Undefined if the action throws. */
function attempt<T>(action: () => T): T | undefined {
  try {
    return action();
  } catch {
    return undefined;
  }
}

function runHistory(history: History) {
  const { managers, workers, seed } = history;
  const lab = createLab({ managers, workers, seed });
  const { swarm } = Reflect.get(lab, 'driver').session;
  const past = poll(swarm, historyBegins - 1, everyService);
  const reply = compileFunction(`${historyCode(history)}\nreturn ${requestCode(history)}`, ['lab'])(lab);
  return { lab, swarm, past, reply };
}

export function truthOf(history: History) {
  const { lab, swarm, past, reply } = runHistory(history);
  const hosts = machineNames(history);
  /** The output of a command in a clone. Undefined if it fails, or takes over a second. */
  const docker = (host: string, line: string) =>
    attempt(() => lab.clone().at(host).docker(line, { timeout: '1s' }));
  const accepts = once((host: string) => docker(host, 'network create -d overlay probe') !== undefined);
  const leaders = once(() =>
    hosts.filter((host) => docker(host, 'node inspect self -f {{.ManagerStatus.Leader}}') === 'true'),
  );
  const lists = once((line: string) =>
    // A frozen leader lists nothing.
    leaders(undefined)
      .flatMap((host) => docker(host, line) ?? [])
      .map((output) =>
        output
          .toLowerCase()
          .split('\n')
          .map((row) => row.split('|')),
      ),
  );
  const future = once(() => futureOf(swarm.world, everyService));
  return {
    history,
    hosts,
    lab,
    world: swarm.world,
    past,
    now: snapshotOf(swarm, everyService),
    future: () => future(undefined),
    /** Of the request that has followed the last step. */
    reply,
    docker,
    accepts,
    /** Whether a manager joins or leaves a Raft group before a docker command could list the nodes. */
    isGroupChanging() {
      const sizes = (view: SwarmState) => view.managers().map(([, { members }]) => members.size);
      const copy = swarm.world.fork();
      copy.runUntil(copy.now + 60 * millisecond);
      return String(sizes(SwarmView.of(copy))) !== String(sizes(swarm));
    },
    /** For each leader, the rows of `docker node ls`. There are two leaders after a new `swarm init`. */
    nodeLists: () => lists('node ls --format {{.Hostname}}|{{.Status}}|{{.Availability}}|{{.ManagerStatus}}'),
    serviceLists: () => lists('service ls --format {{.Name}}|{{.Replicas}}|{{.Ports}}'),
    /** Whether each of six further requests to a machine is answered. */
    answers: once((host: string) => {
      const copy = lab.clone();
      const isAnswered = () =>
        attempt(() => copy.request(`${host}:8080`, { timeout: '100ms' }))?.error === '';
      return Array.from({ length: 6 }, isAnswered);
    }),
  };
}
