// Explains and corrects a likely typo in a placement constraint or preference that matches no node.

import { usableConstraints } from '../../../simulation/model/constraint.ts';
import type { Service } from '../../../simulation/model/objects.ts';
import { allEdits, edits } from '../../fixes/catalogue.ts';
import { constraintTypos, intendedLabel } from '../../observe/cause/typos.ts';
import { type Message, msg } from '../catalogue/message.ts';
import { changeService } from '../future/advice.ts';
import type { Advice } from '../future/trial.ts';
import type { RunRecord } from '../record.ts';
import { branchOf } from './decision.ts';

/** A constraint or preference that matches no node, probably because of a typo. */
export interface NearMiss {
  /** The constraint or preference as the user wrote it. */
  readonly written: string;
  /** Says how the scheduler treats it. */
  readonly sentence: Message;
  /** Undefined if no node has a similar label or attribute. */
  readonly correction?: Advice | undefined;
}

/** The first constraint that no node meets because of a typo. The correction covers all such constraints. */
export function missedConstraint(record: RunRecord, service: Service): NearMiss | undefined {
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
  const edit = allEdits(...typos.map(({ written, meant }) => edits.correctConstraint(written, meant)));
  return {
    written: first.written,
    sentence: msg('constraintNearlyMet', first.written, first.host, first.meant),
    correction: changeService(record, msg('correctConstraint'), service, edit),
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
  const edit = allEdits(edits.correctPreference(written, meant), edits.force());
  return {
    written,
    sentence: msg('preferenceNearlyMet', written, meant),
    correction: changeService(record, msg('correctPreference'), service, edit),
  };
}
