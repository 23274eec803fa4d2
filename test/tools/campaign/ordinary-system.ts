// Generates ordinary systems: a web service, and perhaps an API, a queue and a database. A number always gives the same
// system. Nothing here knows how swarmlab chooses faults, and no flaw is planted.

export interface System {
  readonly script: string;
  readonly property: string;
}

/** Mulberry32. The simulation's own generator may change, and the published systems must not. */
function randomOf(seed: number) {
  let state = (seed * 2654435761) >>> 0;
  const next = (): number => {
    state = (state + 0x6d2b79f5) >>> 0;
    let t = Math.imul(state ^ (state >>> 15), 1 | state);
    t = (t + Math.imul(t ^ (t >>> 7), 61 | t)) ^ t;
    return ((t ^ (t >>> 14)) >>> 0) / 2 ** 32;
  };
  const int = (min: number, max: number): number => min + Math.floor(next() * (max - min + 1));
  const pick = <T>(...list: readonly [T, ...T[]]): T => list[int(0, list.length - 1)] ?? list[0];
  return { int, pick, chance: (share: number): boolean => next() < share };
}

type Words = readonly (string | false)[];

const line = (words: Words): string => words.filter(Boolean).join(' ');
const times = (count: number, text: string): string[] => Array.from({ length: count }, () => text);
const names = (role: string, count: number): string[] => times(count, role).map((name, i) => name + (i + 1));

export function ordinarySystem(number: number): System {
  const { int, chance, pick } = randomOf(number);
  const managers = pick(1, 3, 3, 3, 3, 5);
  const workers = managers === 1 ? int(2, 5) : managers === 3 ? pick(0, 2, 2, 3, 3, 4, 5) : pick(0, 2, 3);
  const machines = [...names('manager', managers), ...names('worker', workers)];
  const zones = machines.length >= 5 && chance(0.45) ? pick(2, 3, 3) : 0;
  const labels = zones > 0 ? machines.map((name, i) => `${name}:zone=${'abc'[i % zones]}`) : [];
  const images: string[] = [];
  const creates: string[] = [];
  const services = new Map<string, number | 'global'>();

  const add = (name: string, replicas: number | 'global', behaviour: Words, flags: Words): void => {
    services.set(name, replicas);
    if (line(behaviour) !== '')
      for (const tag of name === 'web' ? [1, 2] : [1])
        images.push(`lab image shop/${name}:${tag} ${line(behaviour)}`);
    const mode = replicas === 'global' ? '--mode global' : `--replicas ${replicas}`;
    const restart = pick(
      '',
      ...times(5, ''),
      '--restart-condition on-failure',
      '--restart-delay 10s',
      '--restart-delay 15s',
      '--restart-max-attempts 3 --restart-window 120s',
    );
    creates.push(
      line([
        'docker service create -q --name',
        name,
        mode,
        '--network app',
        ...flags,
        restart,
        `shop/${name}:1`,
      ]),
    );
  };
  const addStateless = (name: string, needs: string | false, flags: Words = []): void => {
    const onWorkers = workers > 1 && chance(0.4);
    const room = onWorkers ? workers : machines.length;
    const replicas = chance(0.1) ? 'global' : pick(1, 2, 2, 2, 3, 3, 4);
    const behaviour = [
      pick('', '', '--healthy-after 5s', '--healthy-after 15s'),
      needs && `--needs ${needs}`,
      needs && chance(0.5) && '--if-unavailable waits',
    ];
    add(name, replicas, behaviour, [
      onWorkers && '--constraint node.role==worker',
      replicas !== 'global' && zones > 0 && chance(0.6) && '--placement-pref spread=node.labels.zone',
      replicas !== 'global' && replicas < room && chance(0.2) && '--replicas-max-per-node 1',
      chance(0.2) && `--reserve-memory ${pick('512m', '1g', '2g')}`,
      ...flags,
    ]);
  };

  const [hasDb, hasApi, hasQueue] = [chance(0.55), chance(0.45), chance(0.25)];
  if (hasDb) {
    const hosts = (workers > 0 ? names('worker', workers) : machines).slice(0, pick(0, 0, 1, 2, 3));
    labels.push(...hosts.map((name) => `${name}:db=true`));
    const flags: Words = [
      hosts.length > 0 && '--constraint node.labels.db==true',
      '--mount type=volume,src=data,dst=/data',
    ];
    add('db', 1, [pick('', '--healthy-after 5s', '--healthy-after 15s')], flags);
  }
  if (hasQueue) addStateless('queue', false);
  if (hasApi) addStateless('api', hasDb && 'db:5432');
  const update = [
    chance(0.5) && '--update-order start-first',
    chance(0.3) && '--update-parallelism 2',
    chance(0.4) && '--update-delay 10s',
    chance(0.4) && '--update-failure-action rollback',
  ];
  addStateless('web', chance(0.7) && (hasApi ? 'api:8080' : hasDb && 'db:5432'), ['-p 80:80', ...update]);

  const isUpdating = chance(0.2);
  const limit = pick('30s', '1m', '1m', '2m', '2m');
  const subject = isUpdating ? 'web' : pick('web', ...services.keys());
  const replicas = services.get(subject);
  const runs = `${subject}.running >= 1 within ${limit}`;
  const responds = `web responds within ${limit}`;
  const property = pick(
    runs,
    ...times(5, runs),
    ...times(4, `${subject}.running >= ${replicas === 'global' ? 2 : replicas} within ${limit}`),
    ...times(6, responds),
    managers > 1 ? 'has quorum within 1m' : responds,
    'eventually all converged',
    hasDb ? 'db keeps its data' : 'eventually all converged',
    hasDb ? 'db.running <= 1 within 1m' : runs,
  );
  const lines = [
    line([
      `lab cluster --managers ${managers} --workers ${workers}`,
      ...labels.map((label) => `--label ${label}`),
    ]),
    ...images,
    'docker network create -d overlay app',
    ...creates,
    `lab property '${property}'`,
    ...(isUpdating ? ['lab faults begin', 'docker service update -q --image shop/web:2 web'] : []),
  ];
  return { script: `${lines.join('\n')}\n`, property };
}
