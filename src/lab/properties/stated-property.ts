// One property as a test has stated it: its monitor, its time limit, and its saved form.

import type { MachineShape } from '../../simulation/cluster/shape.ts';
import { minute, second } from '../../simulation/model/duration.ts';
import { equalData } from '../../simulation/model/equal.ts';
import { type Condition, conditionOf, type Operator, type Property } from './conditions/condition.ts';
import type { Probe, ProbeState } from './conditions/probe.ts';
import { electionLimit } from './default-limits.ts';
import type { PropertyHost } from './host.ts';
import type { Monitor, MonitorState } from './monitor.ts';
import type { PropertyResult } from './result.ts';

/** A property whose condition is a function, as `swarmlab/testing` accepts it. */
export interface CustomProperty extends Omit<Property, 'condition'> {
  readonly createProbe: (host: PropertyHost) => Probe;
}

export interface ProbedCondition {
  /** Undefined for a condition in TypeScript. */
  readonly condition: Condition | undefined;
  readonly probe: Probe;
}

export interface StatedProperty {
  readonly property: Property | CustomProperty;
  readonly monitor: Monitor;
  /** Virtual time, microseconds. */
  readonly statedAt: number;
  /** Whether it also applies to the worlds that replace this one. */
  readonly isPersistent: boolean;
  /** Returns a message if the condition names something, such as a service, that has never existed. */
  readonly unknownSubject: () => string | undefined;
}

export interface SavedMonitor extends Pick<StatedProperty, 'statedAt' | 'isPersistent'> {
  readonly property: Property;
  /** The same object as its entry in `SavedProperties.results`. */
  readonly result: PropertyResult;
  readonly monitor: MonitorState;
  readonly probe: ProbeState | undefined;
}

/** Defaults of `within`. A swarm of healthy services stays inside them when it loses a machine. */
const defaultWithin: Partial<Record<Condition['kind'], number>> = {
  responds: 10 * second,
  'all settled': 15 * minute,
};
const defaultEventually = 5 * minute;

/** Empty for a condition in TypeScript. */
export function savedMonitor({
  property,
  monitor,
  statedAt,
  isPersistent,
}: StatedProperty): readonly SavedMonitor[] {
  const { result, state, probe } = monitor;
  return 'condition' in property
    ? [{ property, statedAt, isPersistent, result, monitor: state, probe: probe.state }]
    : [];
}

/** A property's time limit in microseconds: its `within`, or the default for its operator and condition. */
export function limitOf(property: Property | CustomProperty, machines: readonly MachineShape[]): number {
  return property.within ?? defaultWithinOf(property.operator, conditionOf(property), machines);
}

function defaultWithinOf(
  operator: Operator,
  condition: Condition | undefined,
  machines: readonly MachineShape[],
): number {
  if (operator === 'never' || operator === 'sometimes') return 0;
  if (condition?.kind === 'has quorum') return electionLimit(machines);
  const limit = condition && defaultWithin[condition.kind];
  if (operator === 'always') return limit ?? 0;
  // Skip the short limit of `responds`, which is for a failover: after a repair, tasks may have to start.
  if (condition?.kind === 'responds') return defaultEventually;
  // Add the window of `success`, because the failures from before the repair have to leave it first.
  return limit ?? defaultEventually + (condition?.kind === 'success' ? condition.window : 0);
}

/** Whether `other` names the stated property. It may be spelled differently, and may leave out `within`. */
export function isSame(stated: Property | CustomProperty, other: Property | CustomProperty): boolean {
  if (!('condition' in other)) return stated.text === other.text;
  const { operator, condition, within } = other;
  return (
    stated.operator === operator &&
    equalData(conditionOf(stated), condition) &&
    (within ?? stated.within) === stated.within
  );
}
