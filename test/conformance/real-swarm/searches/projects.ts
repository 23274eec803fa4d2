// Generated projects on overlay networks: a stack file, its settings, a kind of fault and a condition, from a number.

import { stringify } from 'yaml';
import { Dice } from '../generator/dice.ts';

export const faultKinds = ['crash', 'reboot', 'daemon-restart', 'drain'] as const;

/** In seconds. The rig's program and swarmlab's settings take the same figures. */
export const images = {
  'acme/edge': { start: 1, stop: 0.5 },
  'acme/web': { start: 2, stop: 1 },
  'acme/api': { start: 7, stop: 3 },
};

type Name = 'edge' | 'web' | 'api';

export interface GeneratedProject {
  readonly name: string;
  readonly managers: number;
  readonly workers: number;
  /** By their names. */
  readonly files: { readonly 'app.yml': string; readonly 'swarmlab.yml': string };
  readonly fault: (typeof faultKinds)[number];
  readonly condition: string;
  /** The startup time of its service, if no health check shows it to the exported script. In seconds. */
  readonly unseenStartup: number;
  /** How far the limit lies from the prediction, in seconds. */
  readonly margin: number;
}

export function generateProject(number: number): GeneratedProject {
  const dice = new Dice(`search ${number}`);
  const fault = faultKinds[number % faultKinds.length] ?? 'crash';
  const [managers, workers] = [dice.pick([1, 1, 3]), dice.between(2, 4)];
  const overlays = ['a', 'b', 'c'].slice(0, dice.between(1, 3));
  const onWorkers = { endpoint_mode: 'dnsrr', placement: { constraints: ['node.role == worker'] } };
  const replicated = (image: string) => ({
    image,
    networks: [dice.pick(overlays)],
    ...(dice.chance(60) && {
      healthcheck: {
        test: ['CMD', 'wget', '-q', '-O', '/dev/null', 'http://127.0.0.1/'],
        interval: `${dice.pick([5, 10])}s`,
        timeout: '5s',
        start_period: '20s',
      },
    }),
    deploy: { ...onWorkers, replicas: dice.between(1, workers) },
  });
  const hasEdge = dice.chance(60);
  const [web, api] = [replicated('acme/web:1'), replicated('acme/api:1')];
  const edge = { image: 'acme/edge:1', networks: overlays, deploy: { ...onWorkers, mode: 'global' } };
  const machineReturns = fault === 'reboot' || fault === 'daemon-restart';
  const [name, count, service] = dice.pick<readonly [Name, number, object]>([
    ['web', web.deploy.replicas, web],
    ['api', api.deploy.replicas, api],
    ...(hasEdge && machineReturns ? [['edge', workers, edge] as const] : []),
  ]);
  const stack = {
    services: { web, api, ...(hasEdge && { edge }) },
    networks: Object.fromEntries(overlays.map((name) => [name, {}])),
  };
  const times = Object.entries(images).map(([name, { start, stop }]) => [
    name,
    { responds_after: `${start}s`, stops_in: `${stop * 1000}ms` },
  ]);
  return {
    name: `${fault}-${number}`,
    managers,
    workers,
    files: {
      'app.yml': stringify(stack, { aliasDuplicateObjects: false }),
      'swarmlab.yml': stringify({ managers, workers, images: Object.fromEntries(times) }),
    },
    fault,
    condition: `${name}.running >= ${count}`,
    unseenStartup: 'healthcheck' in service ? 0 : images[`acme/${name}`].start,
    margin: dice.between(2, 9),
  };
}
