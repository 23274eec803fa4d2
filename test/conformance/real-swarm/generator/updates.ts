// Scripts of updates whose settings, new version and disturbance are drawn at random.

import type { Dice } from './dice.ts';

const NODES = 3;

/** A fault of the swarm, which hits all updates that run at the time. */
export interface UpdateProfile {
  readonly managers: number;
  readonly fault: string;
  readonly begin: string;
  readonly end: string;
  /** Runs before the first trial. With it, the fault hits all twelve updates, six at a time. */
  readonly history?: string;
}

const LOST_LEADER: UpdateProfile = {
  managers: 3,
  fault: 'lost-leader',
  begin: 'lose_leader',
  end: 'return_leader',
};

export const UPDATE_PROFILES: ReadonlyMap<string, UpdateProfile> = new Map([
  ['updates-drain', { managers: 1, fault: 'drain', begin: 'availability drain', end: 'availability active' }],
  ['updates-leader', LOST_LEADER],
  ['updates-history', { ...LOST_LEADER, history: 'earlier_election' }],
]);

const VERSIONS = Object.entries({
  good: '--image app:2',
  missing: '--image app:gone',
  'exits-at-once': '--image app:now',
  'exits-later': '--image app:later',
  unhealthy: '--image app:2 --health-cmd false --health-interval 1s --health-retries 1',
  'bad-mount': '--image app:2 --mount-add type=bind,src=/nothing,dst=/x',
});

interface Update {
  readonly name: string;
  readonly size: number | 'global';
  readonly flags: string;
  readonly commands: string;
  readonly description: string;
}

/** Three trials of twelve updates, of which the profile's fault hits four or all. Each trial prints one line. */
export function updateTrials(dice: Dice, { managers, fault, begin, end, history }: UpdateProfile): string[] {
  const separate = (): string[] =>
    batch(
      Array.from({ length: 8 }, (_, i) => disturb(dice, drawUpdate(dice, `a${i}`))),
      'settle',
    );
  const together = (letter: string, length: number): string[] => {
    const updates = Array.from({ length }, (_, i) => drawUpdate(dice, `${letter}${i}`)).map((update) => ({
      ...update,
      description: `${update.description} ${fault}`,
    }));
    return [...batch(updates, `${begin}; settle`), end];
  };
  const trial =
    history === undefined ? [...separate(), ...together('b', 4)] : [...together('a', 6), ...together('b', 6)];
  return [
    `prepare ${managers} ${NODES - managers}`,
    ...(history === undefined ? [] : [history]),
    'for trial in 1 2 3; do',
    ...trial.map((line) => `  ${line}`),
    'done',
  ];
}

function drawUpdate(dice: Dice, name: string): Update {
  const size = dice.pick<Update['size']>([1, 2, 3, 4, 'global']);
  const settings = {
    [size === 'global' ? 'mode' : 'replicas']: size,
    'update-order': dice.pick(['stop-first', 'start-first']),
    'update-failure-action': dice.pick(['pause', 'rollback', 'rollback', 'continue']),
    'update-parallelism': dice.pick([1, 1, 1, 2]),
    'update-delay': dice.pick(['0s', '0s', '4s']),
    'update-max-failure-ratio': dice.pick([0, 0, 0, 0.4]),
  };
  const [version, change] = dice.pick(VERSIONS);
  return {
    name,
    size,
    flags: Object.entries(settings)
      .map(([flag, value]) => `--${flag} ${value}`)
      .join(' '),
    commands: `update ${change} ${name}; sleep 1`,
    description: [version, ...Object.values(settings)].join(' '),
  };
}

/** Adds a second update, a scale or nothing. */
function disturb(dice: Dice, update: Update): Update {
  const { name, size, commands, description } = update;
  const kind = dice.pick(['undisturbed', 'second-update', ...(size === 'global' ? [] : ['scale'])]);
  if (kind === 'undisturbed') return { ...update, commands: `${commands}; sleep 1` };
  const seconds = dice.pick([1, 3]);
  const replicas = dice.pick([1, 2, 3, 4, 5].filter((count) => count !== size));
  const [label, change] =
    kind === 'scale' ? [`scale-to-${replicas}`, `--replicas ${replicas}`] : [kind, '--image app:3'];
  return {
    ...update,
    commands: `${commands}; sleep ${seconds - 1}; update ${change} ${name}; sleep 1`,
    description: `${description} ${label}-after-${seconds}s`,
  };
}

function batch(updates: readonly Update[], wait: string): string[] {
  const tasks = updates.reduce((sum, { size }) => sum + (size === 'global' ? NODES : size), 0);
  return [
    ...updates.map(({ name, flags }) => `create ${name} ${flags}`),
    `must run ${tasks}`,
    ...updates.map(({ commands }) => commands),
    wait,
    ...updates.map(({ name, description }) => `report ${name} ${description}`),
    'remove_services',
  ];
}
