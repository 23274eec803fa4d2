// Generates scripts whose last command waits for minutes, often beside failing tasks. Most of these waits end.

import { Streams } from '../../../src/simulation/sim/random.ts';

export interface LongWait {
  readonly setup: readonly string[];
  readonly command: string;
}

/** The script of a wait. A `timeout` keeps swarmlab from giving up, so it shows whether the wait would end. */
export function scriptOf({ setup, command }: LongWait, timeout?: string): string {
  return [...setup, timeout === undefined ? command : `timeout ${timeout} ${command}`].join('\n');
}

export function longWait(seed: number): LongWait {
  const stream = new Streams(String(seed), () => {}).stream('long waits');
  const between = (min: number, max: number): number => min + stream.draw(max - min + 1);
  const pick = (...choices: readonly string[]): string => choices[stream.draw(choices.length)] ?? '';
  const workers = between(2, 4);
  const seconds = between(150, 700);
  const long = `${seconds}s`;
  const create = 'docker service create -q --name app';
  const other = 'docker service create -d --name other';
  const update = 'docker service update -q';
  const size = pick('', '--replicas 2', '--replicas 3', '--mode global');
  const job = `--mode ${pick('replicated-job', 'global-job', 'replicated-job --replicas 2 --max-concurrent 1')}`;
  const fails = pick('--exit 1 --after 1s', '--exit 0', '--unhealthy', '--missing', '--start-error boom');
  const broken = `lab image app:1 ${fails}`;
  const pinned = '--constraint node.hostname==worker1';
  const later = (line: string): string => `(sleep ${seconds}; ${line}) &`;
  const needsDb = `lab image app:1 --needs db:80 ${pick('', '--if-unavailable waits --healthy-after 1s')}`;
  const db = 'docker service create -d --name db --network net';
  const rarely = `sh -c '[ $((RANDOM % ${between(20, 60)})) = 0 ] || exit 1; sleep 1d'`;
  const counting = `sh -c 'echo >> /data/n; [ $(wc -l < /data/n) -gt ${between(30, 70)} ] || exit 1; sleep 1d'`;
  const managers = `lab link manager1 manager2 ${pick(`--loss ${between(30, 85)}`, `--latency ${between(1, 9)}s`)}`;
  const kinds: readonly (readonly string[])[] = [
    // Long delays
    [`${create} ${size} nginx`, `${update} --update-${pick('delay', 'monitor')} ${long} --force app`],
    [
      broken,
      `${create} ${size} nginx`,
      `${update} --update-delay ${long} --update-failure-action ${pick('continue', 'rollback')} --image app:1 app`,
    ],
    [
      `${create} ${size} --rollback-delay ${long} nginx`,
      `${update} --image redis app`,
      'docker service rollback -q app',
    ],
    [`${create} ${size} --update-monitor ${long} nginx`],
    [
      `lab image app:1 --stop ignores`,
      `${create} --stop-grace-period ${long} app:1`,
      `${update} --force app`,
    ],
    [
      `${create} --restart-delay ${long} ${pinned} --mount source=data,target=/data alpine sh -c 'echo >> /data/n; [ $(wc -l < /data/n) -gt 4 ] && sleep 1d'`,
    ],
    // Slow starts
    [`lab image app:1 --${pick('start', 'pull', 'healthy-after')} ${long}`, `${create} ${size} app:1`],
    [`${create} ${job} alpine sleep ${between(150, 1_200)}`],
    [
      `docker run ${pick('', '--rm')} alpine ${pick(`sleep ${between(150, 2_000)}`, `sh -c 'for i in 1 2 3; do sleep ${seconds}; done'`)}`,
    ],
    // Background jobs and scheduled repairs
    [broken, later(`${update} -d --image nginx app`), `${create} ${size} app:1`],
    [
      later('docker node update --label-add a=b worker1'),
      `${create} ${size} --constraint node.labels.a==b nginx`,
    ],
    ['lab registry down', later('lab registry up'), `${create} ${size} app:1`],
    [`lab ${pick('crash', 'pause', 'isolate')} worker1`, later('lab repair'), `${create} ${pinned} nginx`],
    ['lab reboot worker1', `${create} ${pinned} nginx`],
    // Failures that other containers end
    [
      needsDb,
      `lab image db:1 --${pick('start', 'pull', 'listens-after', 'healthy-after')} ${long}`,
      `${db} db:1`,
      `${create} ${size} --network net app:1`,
    ],
    [
      needsDb,
      `${db} alpine sh -c 'sleep 1d'`,
      `lab image db:1 --pull ${long}`,
      `${update} -d --image db:1 --args '' db`,
      `${create} --network net app:1`,
    ],
    [
      needsDb,
      `lab image db:1 --exit 1 --after ${between(1, 3)}s`,
      `${db} --restart-delay ${between(20, 60)}s db:1`,
      `${create} --network net app:1`,
    ],
    [
      `lab image db:1 --error-percent ${between(90, 98)}`,
      `${db} db:1`,
      `${create} --network net alpine sh -c 'wget -qO- http://db && sleep 1d'`,
    ],
    [
      `${other} ${pinned} --reserve-memory 6G --restart-condition none alpine sleep ${between(150, 2_000)}`,
      'sleep 5',
      `${create} ${pinned} --reserve-memory 6G nginx`,
    ],
    [
      `lab image web:1 --exit 0 --after ${long}`,
      'docker --context worker1 run -d -p 81:80 web:1',
      `${create} ${pinned} -p mode=host,published=81,target=80 nginx`,
    ],
    // Programs that fail only at times, or on some machines
    [`${create} ${pick('', '--replicas 2')} alpine ${rarely}`],
    [`${create} ${pinned} --mount source=data,target=/data alpine ${counting}`],
    [`${create} alpine sh -c '[ $(date +%M) -ge ${between(4, 12)} ] && sleep 1d'`],
    [
      `lab image app:1 --exit 1 --after ${between(4_700, 7_000)}ms`,
      `${create} ${pick('', '--replicas 2', '--replicas 3')} app:1`,
    ],
    [
      `lab image app:1 --exit 1 --after 1s`,
      `lab image app:1 --on ${pick('manager1', `worker${workers}`)}`,
      `${create} --restart-delay ${between(5, 25)}s app:1`,
    ],
    // Lossy links
    [
      `lab image app:1 --exit 1 --after ${between(1, 4)}s`,
      `lab link manager1,manager2,manager3 worker1 ${pick(`--loss ${between(3, 25)}`, `--jitter ${between(1, 3)}s`)}`,
      `${create} ${pinned} app:1`,
    ],
    [
      `lab link manager1,manager2,manager3 worker1 --loss ${between(30, 60)}`,
      'sleep 60',
      `${create} ${pinned} nginx`,
    ],
    [
      `${create} --constraint node.role==worker nginx`,
      'lab crash manager3',
      pick(
        managers,
        `lab slow-disk manager1 --latency ${between(1, 9)}s`,
        `lab clock manager1 --percent ${between(200, 400)}`,
      ),
      `sleep ${between(30, 120)}`,
      'lab wait converged app --timeout 20m',
    ],
  ];
  const lines = kinds[stream.draw(kinds.length)] ?? [];
  const neighbour = pick(
    '',
    '',
    'nginx',
    '--restart-delay 30s alpine false',
    `alpine sh -c 'while true; do sleep 20; done'`,
  );
  return {
    setup: [
      `lab cluster --managers 3 --workers ${workers} --boot worker1=${long} --seed ${seed}`,
      'docker network create -d overlay net',
      ...(neighbour === '' ? [] : [`docker service create -d --name neighbour ${neighbour}`]),
      ...lines.slice(0, -1),
    ],
    command: lines.at(-1) ?? '',
  };
}
