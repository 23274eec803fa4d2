// The properties that may show a finding. Trials measure without stating any.

import { fullText, quorumProperty, userProperties } from '../project/properties.ts';
import { addressesOf, ifRouted, isPlainPort } from '../project/routes/addresses.ts';
import type { Finding } from './finding.ts';
import type { StackResult } from './result.ts';

/** The one that allows most comes first. */
export function findingProperties(
  finding: Finding,
  { services }: Pick<StackResult, 'services'>,
): readonly string[] {
  if (finding.property !== undefined) return userProperties([finding.property], services).map(fullText);
  if (finding.concern === 'commands') return [quorumProperty()];
  const service = services.find(({ name }) => name === finding.service);
  if (service === undefined) return [];
  const { name, fullName, replicas, probe } = service;
  const addresses = addressesOf(services)
    .filter((each) => !isPlainPort(each) && each.route.some((stop) => stop.name === name))
    .map((each) => ({ target: each.address, end: ifRouted(each) }));
  const targets = [
    ...addresses.slice(0, 2),
    ...(probe?.kind === 'published port' ? [{ target: fullName, end: '' }] : []),
  ];
  const running = (count: number) =>
    ['2m', '20s'].map((limit) => `${fullName}.running >= ${count} within ${limit}`);
  switch (finding.concern) {
    case 'data':
      return [`${fullName} keeps its data`];
    case 'back':
      return running(Math.max(1, replicas));
    case 'answers':
      return [...targets.map(({ target, end }) => `${target} responds${end} within 10s`), ...running(1)];
    case 'change':
      return finding.name === 'update-stuck'
        ? [`eventually update ${fullName} completed`]
        : [...targets.map(({ target, end }) => `${target}.success = 100%${end}`), `${fullName}.running >= 1`];
  }
}
