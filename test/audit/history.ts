// Generates histories: a swarm with three services, and two to four steps that degrade it or bring a part of it back.
// An incident is about the outage of one service. A history is for questions about every other subject.

import { Streams } from '../../src/simulation/sim/random.ts';
import { expand } from '../../src/tools/self-test/generate.ts';
import type { Template } from '../../src/tools/self-test/templates.ts';
import { machineNames } from './incident.ts';

export interface HistoryStep {
  /** Statements of a scenario. `docker(line, host)` runs a command, and ignores its refusal. */
  readonly code: string;
  /** In seconds. The next step follows after this time. */
  readonly wait: number;
}

export interface History {
  readonly seed: string;
  readonly managers: number;
  readonly workers: number;
  /** Of web, which publishes the port 8080. */
  readonly replicas: number;
  /** Of the global service mon. The service db needs the label `disk=ssd`. */
  readonly constraint: string;
  readonly steps: readonly HistoryStep[];
  /** The machine that gets a request after the last step. */
  readonly asked: string;
  readonly ending: keyof typeof endings;
}

/** The last statement of a script that fails. The first three fail in every swarm. */
const endings = {
  error: "lab.alive('web').first();",
  assertion: "if (lab.status().machines.length !== 99) throw new Error('expected 99 machines');",
  'refused command': "lab.at(manager()).docker('service scale -d nothing=2', { timeout: '30s' });",
  'command for the leader': "lab.at('manager1').docker('node ls', { timeout: '30s' });",
  'check of web': "lab.expect('web.running = REPLICAS');",
  'check of db': "lab.expect('db.running = 1');",
  'check of mon': "lab.expect('mon.running = ' + monitors);",
};

const tables: Readonly<Record<string, readonly Template[]>> = {
  step: [
    [3, "lab.crash('{host}');"],
    [2, "lab.crash('{manager}');"],
    [2, 'lab.crash({majority});'],
    [2, "lab.isolate('{host}');"],
    "lab.partition(['{manager}', 'worker1'], others('{manager}', 'worker1'));",
    "lab.pause('{host}');",
    [2, "docker('node update --availability {availability} {host}');"],
    "docker('node update --label-rm disk worker1');",
    "docker('node update --label-add disk=ssd {host}');",
    "docker('node demote {manager}');",
    "docker('node promote {worker}');",
    [2, "docker('swarm leave --force', '{host}');"],
    "docker('swarm leave --force', '{worker}'); lab.wait('{wait}s'); join('{worker}');",
    "lab.crash('{manager}'); lab.wipe('{manager}'); lab.restart('{manager}'); lab.wait('20s'); docker('swarm init', '{manager}');",
    "docker('node rm --force {worker}');",
    "docker('service update -d --image web:{release} web');",
    "docker('service scale -d web={scale}');",
  ],
  laterStep: [
    [7, '{step}'],
    [2, 'lab.repair();'],
    "lab.restart('{host}');",
    "join('{host}');",
    "docker('swarm init --force-new-cluster', '{manager}');",
    "docker('service rollback -d web');",
  ],
  availability: [[2, 'drain'], 'pause'],
  release: ['2', 'broken'],
  scale: ['1', '2', '5'],
  wait: ['2', '10', [2, '30'], '90'],
  constraint: ['node.platform.os==linux', 'node.role==worker', 'node.labels.disk==ssd'],
};

export function generateHistory(seed: string): History {
  const stream = new Streams(`audit ${seed}`, () => {}).stream('history');
  const pick = <T>(...values: [T, ...T[]]): T => values[stream.draw(values.length)] ?? values[0];
  const [managers, workers] = [pick(1, 3, 3, 5), pick(2, 3)];
  const hosts = machineNames({ managers, workers });
  const among = (names: readonly string[]) => [names[stream.draw(names.length)] ?? ''];
  const choose = (text: string): string => {
    // A step uses one machine of each kind in all its statements.
    const machines = {
      host: among(hosts),
      manager: among(hosts.slice(0, managers)),
      worker: among(hosts.slice(managers)),
      majority: [
        hosts
          .slice(managers >> 1, managers)
          .map((name) => `'${name}'`)
          .join(', '),
      ],
    };
    return expand(text, new Map(Object.entries({ ...tables, ...machines })), stream, () => {});
  };
  return {
    seed,
    managers,
    workers,
    replicas: pick(1, 2, 3),
    constraint: choose('{constraint}'),
    steps: Array.from({ length: pick(2, 3, 4) }, (_, i) => ({
      code: choose(i === 0 ? '{step}' : '{laterStep}'),
      wait: Number(choose('{wait}')),
    })),
    asked: choose('{host}'),
    ending: pick(
      'error',
      'assertion',
      'refused command',
      'command for the leader',
      'check of web',
      'check of db',
      'check of mon',
    ),
  };
}

/** In seconds. The services have converged by then. */
export const historyBegins = 40;

/** The body of a script. A step that is impossible by now, such as the restart of a running machine, is left out. */
export function historyCode({ managers, workers, replicas, constraint, steps }: History): string {
  return [
    `const hosts = ${JSON.stringify(machineNames({ managers, workers }))};`,
    'const others = (...names) => hosts.filter((each) => !names.includes(each));',
    "const manager = () => lab.leader() ?? lab.managers()[0] ?? 'manager1';",
    'const attempt = (act) => { try { return act(); } catch {} };',
    "const docker = (line, host = manager()) => attempt(() => lab.at(host).docker(line, { timeout: '30s' }));",
    "const join = (host) => docker('swarm join --token ' + docker('swarm join-token -q worker') + ' ' + manager() + ':2377', host);",
    "lab.image('web:broken', { exits: { after: '2s', code: 1 } });",
    "docker('node update --label-add disk=ssd worker1');",
    `docker('service create -d --name web --replicas ${replicas} -p 8080:80 web:1');`,
    "docker('service create -d --name db --constraint node.labels.disk==ssd db:1');",
    `docker('service create -d --name mon --mode global --constraint ${constraint} mon:1');`,
    `lab.wait(Math.round((${historyBegins} - lab.seconds) * 1000) + 'ms');`,
    "const monitors = lab.alive('mon').length;",
    ...steps.map(({ code, wait }) => `attempt(() => { ${code} }); lab.wait('${wait}s');`),
  ].join('\n    ');
}

export function requestCode({ asked }: History): string {
  return `attempt(() => lab.request('${asked}:8080', { timeout: '1s' }));`;
}

export function endingCode({ ending, replicas }: History): string {
  return endings[ending].replace('REPLICAS', String(replicas));
}

/** A file for `swarmlab run`, with its command line in the first comment. */
export function historyFile(history: History, last = ''): string {
  return `// swarmlab run history.mjs --seed ${history.seed}
export default {
  title: 'A history',
  cluster: { managers: ${history.managers}, workers: ${history.workers} },
  script(lab) {
    ${historyCode(history)}
    ${requestCode(history)}
    ${last}
  },
};`;
}

/** The same history, in which these steps only take their time. */
export function withoutSteps(history: History, omitted: readonly HistoryStep[]): History {
  return {
    ...history,
    steps: history.steps.map((step) => (omitted.includes(step) ? { ...step, code: '' } : step)),
  };
}
