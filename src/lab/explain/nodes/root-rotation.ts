// Explains a rotation of the root certificate that waits for a node which is not ready (R-R247).

import type { Node } from '../../../simulation/model/objects.ts';
import { needsRotation } from '../../../simulation/model/root-ca.ts';
import { msg } from '../catalogue/message.ts';
import { type Draft, sourceRule } from '../draft.ts';
import { chainOf, isUserCause } from '../explanation.ts';
import { causesOf } from '../origins/causes.ts';
import { linkAt } from '../origins/links.ts';
import { changeThatMade } from '../origins/spec-origins.ts';
import type { RunRecord } from '../record.ts';
import { removalRemedy } from './removal.ts';

/** The nodes that hold up a rotation. Ready nodes are left out, because they renew a certificate within seconds. */
export function nodesHoldingRotation(record: RunRecord): readonly Node[] {
  const state = record.state();
  const [cluster] = state?.list('cluster') ?? [];
  if (state === undefined || cluster?.rootRotation === undefined) return [];
  return state.list('node').filter((node) => needsRotation(node, cluster) && node.status.state !== 'ready');
}

/** Adds the rotation to the explanation of a node, if the node holds it up. */
export function withRotationWait(record: RunRecord, nodeId: string, draft: Draft): Draft {
  if (!nodesHoldingRotation(record).some(({ id }) => id === nodeId)) return draft;
  const digest = record.state()?.list('cluster')[0]?.rootRotation?.digest;
  const start = changeThatMade(
    record.changesOf('cluster'),
    ({ rootRotation }) => rootRotation?.digest === digest,
  );
  const wait = linkAt(record.present, 'CA', msg('rotationWaits', record.nodeName(nodeId)));
  const youCan = draft.youCan ?? removalRemedy(record, nodeId);
  return {
    ...draft,
    chain: chainOf(draft.chain, [...causesOf(record, start).filter(isUserCause), wait]),
    rule: draft.rule ?? sourceRule('R-R247', msg('ruleRootRotation')),
    ...(youCan && { youCan }),
  };
}
