// Explains the Docker Engine 28.x bugs that affect a node: its load balancer does not pick up changes to a
// service's ports or aliases.

import type { Service } from '../../../simulation/model/objects.ts';
import { compareStrings } from '../../base/wording.ts';
import { type EngineBug, findBug } from '../../observe/engine-bugs.ts';
import { msg } from '../catalogue/message.ts';
import { type CitedRule, type Draft, sourceRule } from '../draft.ts';
import { chainOf } from '../explanation.ts';
import { forceUpdate } from '../future/steps.ts';
import { testedRemedy } from '../future/trial.ts';
import { causesOf } from '../origins/causes.ts';
import { linkAt } from '../origins/links.ts';
import { list } from '../phrases.ts';
import { type RunRecord, stateOf } from '../record.ts';

/** Returns undefined if every node's load balancer is up to date for the service. */
export function explainEngineBug(record: RunRecord, service: Service): Draft | undefined {
  const bug = findBug(record.world, stateOf(record.world), service);
  if (bug === undefined) return undefined;
  const { name } = service.spec;
  const { what, hosts } = bug;
  const changed = record
    .historyOf('service', service.id)
    .findLast(({ event }) => event.action === 'update' && event.before.spec !== event.after.spec);
  const force = forceUpdate(record, service, msg('workAroundBug'));
  const advice = testedRemedy(record, [force], {
    serviceId: service.id,
    isMet: (world) => findBug(world, stateOf(world), service)?.what !== what,
  });
  return {
    subject: name,
    line: msg('engineBug', what, name, list([...hosts].sort(compareStrings), 3)),
    chain: chainOf([
      ...causesOf(record, changed),
      linkAt(record.last, 'load balancer', msg('loadBalancerStale', hosts[0] ?? '', what, name), {
        nodes: hosts.length,
      }),
    ]),
    rule: rules[what],
    ...(advice !== undefined && { youCan: advice }),
  };
}

const rules: { readonly [What in EngineBug['what']]: CitedRule } = {
  ports: sourceRule('R-N8', msg('ruleStalePorts')),
  aliases: sourceRule('R-N9', msg('ruleStaleAliases')),
};
