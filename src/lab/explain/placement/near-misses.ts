// Explains and corrects a placement constraint or preference that matches no node: a likely typo, or a contradiction.

import { meetsConstraints } from '../../../simulation/manager/orchestrator/placement.ts';
import { nodeLabelPrefix, usableConstraints } from '../../../simulation/model/constraint.ts';
import { setLabel } from '../../../simulation/model/labels.ts';
import type { Service } from '../../../simulation/model/objects.ts';
import { allEdits, edits } from '../../fixes/catalogue.ts';
import { constraintTypos, intendedLabel } from '../../observe/cause/typos.ts';
import { exclusiveConstraints } from '../../observe/exclusive-constraints.ts';
import { type Message, msg } from '../catalogue/message.ts';
import { changeNode, changeService, remedyStep } from '../future/steps.ts';
import type { RemedySteps } from '../future/trial.ts';
import { list } from '../phrases.ts';
import type { RunRecord } from '../record.ts';
import { branchOf } from './decision.ts';

/** A constraint or preference that matches no node, probably by mistake. */
export interface NearMiss {
  /** The constraint or preference as the user wrote it. */
  readonly written: string;
  /** Says how the scheduler treats it. */
  readonly sentence: Message;
  /** Undefined if no node has a similar label or attribute. */
  readonly correction?: RemedySteps;
}

/** Finds constraints that exclude each other, with a correction to what the user probably meant. */
export function conflictOf(record: RunRecord, service: Service): NearMiss | undefined {
  const nodes = record.state()?.list('node') ?? [];
  const exclusive = exclusiveConstraints(service.spec.task.placement.constraints, nodes);
  const [written] = exclusive;
  if (written === undefined) return undefined;
  const found = { written, sentence: msg('constraintsExclude', list(exclusive), exclusive.length) };
  const nodesOf = (constraint: string) => nodes.filter((node) => meetsConstraints([constraint], node));
  const met = exclusive.filter((each) => nodesOf(each).length > 0);
  // An update that adds one value was meant to replace the other.
  const added = exclusive.filter(
    (each) => service.previousSpec?.task.placement.constraints.includes(each) === false,
  );
  // Keep a service with mounts on a node where it has run, because other nodes may not have the same files.
  const hasMounts = service.spec.task.container.mounts.length > 0;
  const used = (record.state()?.tasksOfService(service.id) ?? []).map(({ nodeId }) => nodeId);
  const atHome = met.filter((each) => nodesOf(each).some(({ id }) => used.includes(id)));
  const meant = added.length === 1 ? added : hasMounts ? [...atHome, ...met].slice(0, 1) : met;
  if (meant.length < 2 || usableConstraints(meant).some(({ operator }) => operator === '!=')) {
    const others = exclusive.filter((each) => each !== (meant[0] ?? written));
    return { ...found, correction: remedyStep(record, service, 'removeConstraints', others) };
  }
  // Several values were meant as alternatives, which only a common label can express.
  const label = `runs-${service.spec.name}`;
  const labelling = meant
    .flatMap(nodesOf)
    .map((node) =>
      changeNode(record, msg('labelNode'), node, { labels: setLabel(node.spec.labels, label, 'true') }),
    );
  const edit = allEdits(
    edits.removeConstraints(...exclusive),
    edits.addConstraints(`${nodeLabelPrefix}${label}==true`),
  );
  return {
    ...found,
    correction: [...labelling, changeService(record, msg('requireCommonLabel'), service, edit)],
  };
}

/** A conflict, or the first constraint that no node meets because of a typo. The correction covers all such constraints. */
export function missedConstraint(record: RunRecord, service: Service): NearMiss | undefined {
  const conflict = conflictOf(record, service);
  if (conflict !== undefined) return conflict;
  const nodes = record.state()?.list('node') ?? [];
  const { constraints } = service.spec.task.placement;
  const unmet = constraintTypos(constraints, nodes);
  const typos = unmet.flatMap(({ written, meant, host = '' }) =>
    meant === undefined ? [] : { written, meant, host },
  );
  const [first] = typos;
  if (first === undefined) {
    const [unknown] = unmet.flatMap(({ written }) =>
      usableConstraints([written]).flatMap(({ field, key }) => (field === 'unknown' ? { written, key } : [])),
    );
    return unknown && { written: unknown.written, sentence: msg('unknownConstraintKey', unknown.key) };
  }
  return {
    written: first.written,
    sentence: msg('constraintNearlyMet', first.written, first.host, first.meant),
    correction: remedyStep(record, service, 'correctConstraints', typos),
  };
}

/** The first preference that names no label of any node, and so spreads nothing. */
export function missedPreference(record: RunRecord, service: Service): NearMiss | undefined {
  const nodes = record.state()?.list('node') ?? [];
  const { placement } = service.spec.task;
  const written = placement.spread.find((descriptor) => !nodes.some((node) => branchOf(descriptor)?.(node)));
  if (written === undefined) return undefined;
  const meant = intendedLabel(written, nodes);
  if (meant === undefined) return { written, sentence: msg('preferenceWithoutLabel', written) };
  return {
    written,
    sentence: msg('preferenceNearlyMet', written, meant),
    correction: remedyStep(record, service, 'correctPreference', written, meant),
  };
}
