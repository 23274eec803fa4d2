// The plan that shows a finding in the playground. Trials measure without stating properties, so this adds the one
// that the finding is about.

import { propertyLine } from '../../lab/properties/lines.ts';
import type { Plan } from '../../lab/session/plan/plan.ts';
import { fullText, quorumProperty, userProperties } from '../project/properties.ts';
import { addressesOf, isPlainPort } from '../project/routes/addresses.ts';
import { planToVerdict } from '../run/plan-to-verdict.ts';
import type { Finding } from './finding.ts';
import type { StackResult } from './result.ts';

/** With the first property that its trial violates. Some findings have none, such as two writers of one volume. */
export async function findingPlan(finding: Finding, result: Pick<StackResult, 'services'>): Promise<Plan> {
  const { plan } = finding;
  const first = plan.lines.findLastIndex(({ type }) => type.startsWith('docker stack deploy')) + 1;
  const at = plan.lines[first]?.at ?? plan.until ?? '0s';
  for (const text of propertiesOf(finding, result)) {
    const lines = plan.lines.toSpliced(first, 0, { at, type: propertyLine(text) });
    const judged = await planToVerdict({ ...plan, lines }, { skipsRepair: true });
    if (judged.failure?.verdict === 'violated') return judged.plan;
  }
  return plan;
}

/** The one that allows most comes first. */
function propertiesOf(finding: Finding, { services }: Pick<StackResult, 'services'>): readonly string[] {
  if (finding.property !== undefined) return userProperties([finding.property], services).map(fullText);
  if (finding.promise === 'commands') return [quorumProperty];
  const service = services.find(({ name }) => name === finding.service);
  if (service === undefined) return [];
  const { name, fullName, replicas, probe } = service;
  const addresses = addressesOf(services)
    .filter((each) => !isPlainPort(each) && each.route.some((stop) => stop.name === name))
    .map(({ address }) => address);
  const targets = [...addresses.slice(0, 2), ...(probe?.kind === 'published port' ? [fullName] : [])];
  const running = (count: number) =>
    ['2m', '20s'].map((limit) => `${fullName}.running >= ${count} within ${limit}`);
  switch (finding.promise) {
    case 'data':
      return [`${fullName} keeps its data`];
    case 'back':
      return [...running(Math.max(1, replicas)), `converged ${fullName} within 2m`];
    case 'answers':
      return [...targets.map((target) => `${target} responds within 10s`), ...running(1)];
    case 'change':
      return finding.name === 'update-stuck'
        ? [`eventually update ${fullName} completed`]
        : [...targets.map((target) => `${target}.success = 100%`), `${fullName}.running >= 1`];
  }
}
