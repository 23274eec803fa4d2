// The keys `needs:` and `addresses:` of `swarmlab.yml`.

import { ScenarioFailure } from '../../../lab/base/failure.ts';
import { type Check, webAddress } from '../../../lab/base/validate.ts';
import { isRecord } from '../../../simulation/model/is-record.ts';

const needKinds = ['any', 'majority', 'optional'] as const;

/** The need of a single service is `any` of one. */
export interface NeedSetting {
  readonly kind: (typeof needKinds)[number];
  readonly services: readonly string[];
}

/** @throws ScenarioFailure if it is malformed */
export function readNeed(place: string, value: unknown): NeedSetting {
  const [[key, names] = [], another] = Object.entries(isRecord(value) ? value : { any: [value] });
  const kind = needKinds.find((each) => each === key);
  const services = [names].flat();
  if (
    kind &&
    another === undefined &&
    services.length > 0 &&
    services.every((name) => typeof name === 'string')
  )
    return { kind, services };
  throw new ScenarioFailure(
    `${place} must be a service, { optional: cache }, { any: [a, b] } or { majority: [a, b, c] }`,
  );
}

export const checkAddresses: Check = (place, value) => {
  if (!isRecord(value) || Object.values(value).some((service) => typeof service !== 'string'))
    throw new ScenarioFailure(
      `${place} must give each address a service, such as { https://shop.example: web }`,
    );
  for (const address of Object.keys(value)) webAddress(address);
};
