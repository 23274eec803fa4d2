// Generates small systems with one outage, whose waits have known settings.

import fc from 'fast-check';
import type { Lab } from '../../../src/lab/api/lab.ts';

/** In seconds, by flag. */
export type Settings = Readonly<Record<(typeof flags)[number], number>>;

export const flags = [
  '--restart-delay',
  '--dispatcher-heartbeat',
  '--health-interval',
  '--stop-grace-period',
] as const;

const events = [
  'crash',
  'crash of the leader',
  'crash of both',
  'kill',
  'drain',
  'update',
  'update and election',
] as const;

export interface System {
  readonly seed: number;
  readonly event: (typeof events)[number];
  readonly settings: Settings;
  /** In seconds. */
  readonly pull: number;
  readonly programStart: number;
  readonly hasHealthCheck: boolean;
  readonly ignoresStop: boolean;
}

export const systems: fc.Arbitrary<System> = fc.noBias(
  fc.record({
    seed: fc.integer({ min: 2, max: 1_000_000 }),
    event: fc.constantFrom(...events),
    settings: fc.record({
      '--restart-delay': fc.integer({ min: 2, max: 30 }),
      '--dispatcher-heartbeat': fc.integer({ min: 3, max: 8 }),
      '--health-interval': fc.integer({ min: 4, max: 30 }),
      '--stop-grace-period': fc.integer({ min: 4, max: 25 }),
    }),
    pull: fc.constantFrom(1, 8, 40),
    programStart: fc.constantFrom(0, 0, 7),
    hasHealthCheck: fc.boolean(),
    ignoresStop: fc.boolean(),
  }),
);

export const cluster = { managers: 3, workers: 2 };

/** Every variant of a system has its fault at this second, so that the timers of the swarm meet it alike. */
const faultTime = 240;

export function deploy(
  lab: Lab,
  { event, settings, pull, programStart, hasHealthCheck, ignoresStop }: System,
): void {
  const time = (flag: keyof Settings): string => `${settings[flag]}s`;
  for (const image of ['web:1', 'web:2'])
    lab.image(image, {
      pull: `${pull}s`,
      serves: { after: `${programStart}s` },
      ...(ignoresStop && { stop: 'ignores' }),
    });
  lab.swarm.setDispatcherHeartbeat(time('--dispatcher-heartbeat'));
  // The first task runs on the leader or on worker1, and its replacement on worker2.
  const home = event === 'crash of the leader' ? lab.untilLeader() : 'worker1';
  lab.node.update(home, { addLabels: { web: 'yes' } });
  lab.service.create('web', {
    image: 'web:1',
    publish: ['80:80'],
    constraints: ['node.labels.web==yes'],
    restart: { delay: time('--restart-delay') },
    stopGracePeriod: time('--stop-grace-period'),
    ...(hasHealthCheck && { health: { interval: time('--health-interval'), retries: 10 } }),
  });
  lab.untilConverged();
  lab.node.update('worker2', { addLabels: { web: 'yes' } });
  lab.wait(`${(faultTime - lab.seconds).toFixed(3)}s`);
}

export function disturb(lab: Lab, { event }: System): void {
  const [task] = lab.alive('web');
  const [home = '', leader] = [task?.node, lab.untilLeader()];
  if (event === 'crash' || event === 'crash of the leader') lab.crash(home);
  else if (event === 'crash of both') lab.crash(home, leader);
  else if (event === 'kill') lab.kill('web', home);
  else if (event === 'drain') lab.node.update(home, { availability: 'drain' });
  else lab.service.update('web', { image: 'web:2' });
  if (event !== 'update and election') return;
  lab.wait('1s');
  lab.crash(leader);
}
