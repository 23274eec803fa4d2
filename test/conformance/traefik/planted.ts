// Sound labels for Traefik, most of them with one slip of the keyboard. `NAME` stands for the name of the service.

import fc from 'fast-check';

const middlewares = [
  ['compress=true'],
  ['stripPrefix.prefixes=/api'],
  ['retry.attempts=3', 'retry.initialInterval=100ms'],
  ['headers.stsSeconds=60', 'headers.customResponseHeaders.X-Site=a'],
  ['redirectScheme.scheme=https', 'redirectScheme.permanent=true'],
  ['rateLimit.average=10'],
  ['ipAllowList.sourceRange=10.0.0.0/8'],
  ['errors.status=500', 'errors.service=NAME'],
  ['chain.middlewares=both@file'],
];
const references = ['NAME-m', 'NAME-m', 'NAME-m@swarm', 'NAME-m@docker', 'NAME-m,Zip@file'];
const rules = ['Host(`NAME.test`)', 'Host(`NAME.test`)&&(PathPrefix(`/a`)||Path(`/b`))'];

/** Each takes a word or a sign of a label. */
const slips: readonly ((part: string) => string)[] = [
  (part) => part,
  (part) => part.slice(0, -1),
  (part) => `${part}s`,
  (part) => part.toUpperCase(),
];

/** The flags of each service. */
export function plantedServices(seed: number, count: number): readonly (readonly string[])[] {
  const drawn = fc.record({
    options: fc.constantFrom(...middlewares),
    reference: fc.constantFrom(...references),
    rule: fc.constantFrom(...rules),
    slip: fc.constantFrom(...slips),
    place: fc.noBias(fc.nat()),
  });
  return fc.sample(drawn, { seed, numRuns: count }).map(({ options, reference, rule, slip, place }, i) => {
    const labels = [
      `routers.NAME.rule=${rule}`,
      `routers.NAME.middlewares=${reference}`,
      'routers.NAME.entryPoints=web',
      'routers.NAME.service=NAME',
      'services.NAME.loadBalancer.server.port=80',
      ...options.map((option) => `middlewares.NAME-m.${option}`),
    ];
    // The parts at odd positions can have the slip.
    const parts = labels
      .join(' ')
      .replaceAll('NAME', `p${i}x`)
      .split(/(\w+|[`()&|])/);
    const at = 2 * (place % Math.floor(parts.length / 2)) + 1;
    const planted = parts
      .with(at, slip(parts[at] ?? ''))
      .join('')
      .split(' ');
    return [
      '--network a -l traefik.enable=true -l zone=public',
      ...planted.map((label) => `-l traefik.http.${label}`),
    ];
  });
}
