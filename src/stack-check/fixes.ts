// What can be changed against each weakness, in the file and at the machines. Whether it helps is tried, not believed.

import { quoted } from '../base/shell-words.ts';
import type { Resources } from '../model/spec.ts';
import type { Change, Content } from './edit-file.ts';
import { healthTest } from './health-tests.ts';
import type { ImageNature } from './images.ts';
import type { Weakness } from './result.ts';

export interface Mend {
  readonly changes: readonly Change[];
  /** Typed at a manager before the file is deployed again. */
  readonly commands: readonly string[];
  /** Workers that its commands make managers. */
  readonly promotes?: readonly string[];
  /** What it costs, or what has to be so, in a sentence without a full stop. */
  readonly price?: string;
}

/** What a mend has to know of a service. */
export interface Weak {
  /** As the swarm calls it. */
  readonly fullName: string;
  readonly isChecked: boolean;
  readonly constraints: readonly string[];
  /** Names of volumes as the file has them, by their directories in the container; undefined for what is mounted there otherwise. */
  readonly mounts: ReadonlyMap<string, string | undefined>;
  /** As the file calls them, but for external ones. */
  readonly networks: readonly string[];
  readonly reservations: Pick<Resources, 'nanoCpus' | 'memoryBytes'>;
  readonly nature: ImageNature;
  /** Where its program listens; undefined where nobody asks it. */
  readonly port: number | undefined;
}

/** The best first. None where a line of the file changes nothing. */
export function mendsFor(weakness: Weakness, weak: Weak): readonly Mend[] {
  const { service: name } = weakness;
  const change = (path: string, value?: Content): Change => ({
    at: ['services', name, ...path.split('.')],
    ...(value !== undefined && { value }),
  });
  const order = (value: 'start-first' | 'stop-first'): Change => change('deploy.update_config.order', value);
  const copies = change('deploy.replicas', 2);
  const test = testFor(weak);
  const check: readonly Change[] =
    test === undefined ? [] : [change('healthcheck', { test, interval: '5s', start_period: '60s' })];
  const rollback = [
    change('deploy.update_config.failure_action', 'rollback'),
    change('deploy.update_config.monitor', '15s'),
  ];
  const mend = (...changes: readonly Change[]): Mend => ({
    changes,
    commands: [],
    ...(test !== undefined &&
      changes.some(({ at }) => at.at(-1) === 'healthcheck') && { price: checkPrice(test) }),
  });
  switch (weakness.name) {
    case 'update-loses':
      return [
        ...(isSingle(weak)
          ? []
          : [
              mend(...check, order('start-first'), ...rollback),
              mend(...check, copies, order('start-first'), ...rollback),
            ]),
        mend(...check, copies, ...rollback),
        mend(...check, ...rollback),
      ].filter(({ changes }) => changes.length > 0);
    case 'bad-image-spreads':
      return [mend(...check, order('start-first'), ...rollback), mend(...check, ...rollback)];
    case 'update-stuck':
    case 'two-writers':
      return [costing(stopsFirst, mend(order('stop-first')))];
    case 'data-left-behind':
      return [pinned(name, weak)];
    case 'data-not-in-volume':
      // Once it is in a volume, it may be left behind.
      return inVolume(name, weak)
        .flatMap((changes) => [mend(...changes), pinned(name, weak, changes)])
        .map((each) =>
          costing('it begins empty once: save its data before the change, and restore it afterwards', each),
        );
    case 'never-comes-up':
    case 'never-back':
      return [
        ...(weak.isChecked ? [mend(change('healthcheck.start_period', '5m'))] : []),
        costing(
          'a copy that can never run is started again for ever',
          mend(change('deploy.restart_policy.max_attempts')),
        ),
      ];
    case 'no-room':
      return [
        mend(...halved(weak).map(([key, value]) => change(`deploy.resources.reservations.${key}`, value))),
        mend(change('deploy.resources.reservations')),
      ]
        .filter(({ changes }) => changes.length > 0)
        .map((each) =>
          costing(
            'if it needs all that it has reserved so far, the swarm needs another machine instead',
            each,
          ),
        );
    case 'one-machine':
    case 'loss-silences':
      return [
        ...untied(name, weak),
        costing(stopsFirst, mend(change('deploy.placement.max_replicas_per_node', 1), order('stop-first'))),
      ];
    case 'machine-tied':
      return [...untied(name, weak), pinned(name, weak)];
    case 'members-apart':
      return [costing('a copy that hangs is no longer replaced', mend(change('healthcheck')))];
    case 'network-full':
      return weak.networks.map((network) => ({
        changes: [{ at: ['networks', network, 'ipam', 'config'], value: [{ subnet: wide }] }],
        commands: [],
        price: 'docker changes no network that exists: remove the stack before it is deployed again',
      }));
    case 'no-majority':
    case 'promise-broken':
      return [];
  }
}

/** Three managers go on without any one of them. @param workers those that could be promoted */
export function moreManagers(managers: number, workers: readonly string[]): readonly Mend[] {
  const promotes = workers.slice(0, Math.max(0, 3 - managers));
  if (promotes.length === 0 || managers + promotes.length < 3) return [];
  const price = 'each manager holds all secrets of the swarm, and two of the three must be on';
  return [{ changes: [], commands: [`docker node promote ${promotes.join(' ')}`], promotes, price }];
}

const stopsFirst = 'an update stops each old copy before the new one starts';

function costing(price: string, mend: Mend): Mend {
  return { ...mend, price: mend.price === undefined ? price : `${price}; ${mend.price}` };
}

/** Half of each reservation, by its key in the file. */
function halved({ reservations: { nanoCpus, memoryBytes } }: Weak): readonly (readonly [string, string])[] {
  const mebibytes = Math.ceil(memoryBytes / 2 / 2 ** 20);
  return [
    ...(nanoCpus > 0 ? [['cpus', String(Math.ceil(nanoCpus / 2e7) / 100)] as const] : []),
    ...(mebibytes > 0 ? [['memory', `${mebibytes}M`] as const] : []),
  ];
}

function isSingle({ nature }: Weak): boolean {
  return nature.writer === 'single';
}

/** What a wrong test costs. */
function checkPrice(test: string): string {
  return `copies that fail the test are killed: try it first with docker exec CONTAINER sh -c ${quoted(test)}`;
}

/** For a health check where there is none. */
function testFor({ isChecked, nature, port }: Weak): string | undefined {
  return isChecked || port === undefined ? undefined : healthTest(nature.kind, port);
}

/** The service stays where its data is. */
function pinned(name: string, { fullName }: Weak, others: readonly Change[] = []): Mend {
  const constraint = `node.labels.${name} == yes`;
  return {
    changes: [
      ...others,
      { at: ['services', name, 'deploy', 'placement', 'constraints'], value: constraint, adds: true },
    ],
    commands: [
      `docker service ps ${fullName}   # where it runs; NODE is the machine that has its data`,
      `docker node update --label-add ${name}=yes NODE`,
    ],
    price: `while that machine is off, there is no ${name}`,
  };
}

/** Without the constraints that allow one machine alone. */
function untied(name: string, { constraints }: Weak): readonly Mend[] {
  const left = constraints.filter((constraint) => !/^node\.(?:hostname|id)\s*==/.test(constraint));
  if (left.length === constraints.length) return [];
  const at = ['services', name, 'deploy', 'placement', 'constraints'];
  return [{ changes: [left.length === 0 ? { at } : { at, value: left }], commands: [] }];
}

/** Room for some 4,000 tasks; it is none of the ranges that docker takes by itself. */
const wide = '10.20.0.0/20';

/** The volume comes to where the data is, or the data to where it is looked for. */
function inVolume(name: string, { mounts, nature }: Weak): readonly (readonly Change[])[] {
  if (nature.kind === 'rabbitmq') return [[{ at: ['services', name, 'hostname'], value: name }]];
  const [path] = nature.data ?? [];
  if (path === undefined) return [];
  const at = ['services', name, 'volumes'];
  const [only] = mounts.values();
  if (mounts.size === 1 && only !== undefined) return [[{ at, value: [`${only}:${path}`] }]];
  const volume = `${name}-data`;
  return [
    [
      { at, value: `${volume}:${path}`, adds: true },
      { at: ['volumes', volume], value: {} },
    ],
  ];
}
