// Constraints and preferences that match no node, but nearly do. Docker accepts them without a warning.

import { meetsConstraints } from '../../../simulation/manager/orchestrator/placement.ts';
import {
  type Constraint,
  engineLabelPrefix,
  nodeLabelPrefix,
  usableConstraints,
} from '../../../simulation/model/constraint.ts';
import type { Node, Service } from '../../../simulation/model/objects.ts';
import { quoted } from '../../base/shell-words.ts';
import { type Message, msg } from '../catalogue/message.ts';
import { type Advice, changeService, forced } from '../future/advice.ts';
import type { RunRecord } from '../record.ts';
import { branchOf } from './decision.ts';
import { changeTask } from './remedies.ts';

export interface NearMiss {
  /** As the user wrote it. */
  readonly written: string;
  /** What the scheduler makes of it. */
  readonly sentence: Message;
  /** Undefined if no node shows what was meant. */
  readonly correction?: Advice | undefined;
}

type Attribute = readonly [key: string, value: string];

/** Images and nodes have different names for an architecture. */
const architectures: ReadonlyMap<string, string> = new Map([
  ['amd64', 'x86_64'],
  ['arm64', 'aarch64'],
]);

/** The first constraint that no node meets because of a slip. The correction covers all such constraints. */
export function missedConstraint(record: RunRecord, service: Service): NearMiss | undefined {
  const nodes = record.state()?.list('node') ?? [];
  const { constraints } = service.spec.task.placement;
  const unmet = constraints
    .filter((written) => !nodes.some((node) => meetsConstraints([written], node)))
    .flatMap((written) => usableConstraints([written]).map((parsed) => ({ written, parsed })));
  const slips = unmet.flatMap(({ written, parsed }) => {
    const meant = intendedConstraint(parsed, nodes.flatMap(attributesOf));
    const node = meant && nodes.find((each) => meetsConstraints([meant], each));
    return node ? [{ written, meant, host: record.nodeName(node.id) }] : [];
  });
  const [first] = slips;
  if (first === undefined) {
    const unknown = unmet.find(({ parsed }) => parsed.field === 'unknown');
    return unknown && { written: unknown.written, sentence: msg('unknownConstraintKey', unknown.parsed.key) };
  }
  const flags = slips.map(
    ({ written, meant }) => `--constraint-rm ${quoted(written)} --constraint-add ${quoted(meant)}`,
  );
  const fix = {
    text: msg('correctConstraint'),
    command: `docker service update ${flags.join(' ')} ${service.spec.name}`,
  };
  const corrected = constraints.map((each) => slips.find(({ written }) => written === each)?.meant ?? each);
  return {
    written: first.written,
    sentence: msg('constraintNearlyMet', first.written, first.host, first.meant),
    correction: changeTask(record, fix, service, ({ placement }) => ({
      placement: { ...placement, constraints: corrected },
    })),
  };
}

/** The first preference that names no label of any node, and so spreads nothing. */
export function missedPreference(record: RunRecord, service: Service): NearMiss | undefined {
  const nodes = record.state()?.list('node') ?? [];
  const { placement } = service.spec.task;
  const written = placement.spread.find((descriptor) => !nodes.some((node) => branchOf(descriptor)?.(node)));
  if (written === undefined) return undefined;
  const [meant] = nodes.flatMap(labelsOf).find(([key]) => resembles(bareKey(written), bareKey(key))) ?? [];
  if (meant === undefined) return { written, sentence: msg('preferenceWithoutLabel', written) };
  const flags = `--placement-pref-rm ${quoted(`spread=${written}`)} --placement-pref-add ${quoted(`spread=${meant}`)}`;
  const fix = {
    text: msg('correctPreference'),
    command: `docker service update --force ${flags} ${service.spec.name}`,
  };
  const spread = [...placement.spread.filter((each) => each !== written), meant];
  return {
    written,
    sentence: msg('preferenceNearlyMet', written, meant),
    correction: changeService(record, fix, service, (spec) =>
      forced({ ...spec, task: { ...spec.task, placement: { ...placement, spread } } }),
    ),
  };
}

function intendedConstraint(
  { key, operator, value }: Constraint,
  attributes: readonly Attribute[],
): string | undefined {
  const similar = attributes.filter(([known]) => resembles(bareKey(key), bareKey(known)));
  if (operator === '!=') return similar[0] && `${similar[0][0]}!=${value}`;
  const found = similar.find(([, known]) => resembles(value, known) || architectures.get(value) === known);
  return found?.join('==');
}

function labelsOf({ spec, description }: Node): readonly Attribute[] {
  return [
    ...spec.labels.map(([key, value]): Attribute => [nodeLabelPrefix + key, value]),
    ...(description?.engineLabels ?? []).map(([key, value]): Attribute => [engineLabelPrefix + key, value]),
  ];
}

function attributesOf(node: Node): readonly Attribute[] {
  const { description, role } = node;
  if (description === undefined) return labelsOf(node);
  return [
    ...labelsOf(node),
    ['node.role', role],
    ['node.hostname', description.hostname],
    ['node.platform.os', description.platform.os],
    ['node.platform.arch', description.platform.architecture],
  ];
}

/** A key without its prefix, whether that is right, partial or misspelled: `zone` for `node.label.zone`. */
function bareKey(key: string): string {
  return key.replace(/^((nodes?|engine|labels?|lables?|platform)\.)+/i, '');
}

/**
 * Whether two words differ only in case, by two swapped letters, or by a missing letter. Another letter or digit
 * is no slip: `zone-a` is not `zone-b`, and `worker1` is not `worker10`.
 */
function resembles(written: string, known: string): boolean {
  const [one, other] = [written.toLowerCase(), known.toLowerCase()];
  if (one === other) return true;
  if (other.length < 4 || one.replace(/\D/g, '') !== other.replace(/\D/g, '')) return false;
  const [short, long] = one.length < other.length ? [one, other] : [other, one];
  const lacksOneLetter = [...long].some((_, i) => long.slice(0, i) + long.slice(i + 1) === short);
  const swapsTwoLetters = [...one].some(
    (letter, i) => one.slice(0, i) + one.charAt(i + 1) + letter + one.slice(i + 2) === other,
  );
  return lacksOneLetter || swapsTwoLetters;
}
