// What the judges take and return. A judge looks at one service in one trial.

import type { MachineSize } from '../../project/cluster/resources.ts';
import type { Settings } from '../../project/load/settings.ts';
import type { StackService } from '../../project/services/services.ts';
import type { Message } from '../catalogue/message.ts';
import type { Finding, FindingMessages } from '../finding.ts';
import type { ServiceObservation } from '../trials/service-observer.ts';
import type { Trial } from '../trials/trials.ts';

/** The swarm in which the trials ran. */
export interface Surroundings {
  readonly managers: number;
  readonly workers: number;
  readonly machineSize: MachineSize | undefined;
  /** Whether it is a copy of the user's swarm. If not, all that the settings leave open is guessed. */
  readonly isReal: boolean;
  readonly settings: Settings;
  /** The sources of bind mounts that a machine got only for the trials, by machine. */
  readonly suppliedPaths: ReadonlyMap<string, readonly string[]>;
}

/** One service in one trial. */
export interface ServiceTrial {
  readonly service: StackService;
  readonly trial: Trial;
  readonly seen: ServiceObservation;
  /** The duration of the trial, in seconds. */
  readonly took: number;
  /** The observations of the other services, by name. */
  readonly others: ReadonlyMap<string, ServiceObservation>;
  /** All services of the stack. */
  readonly all: readonly StackService[];
  readonly swarm: Surroundings;
}

/** A service as it was deployed, for the rules that need no trial. */
export type Deployed = Pick<ServiceTrial, 'service' | 'all' | 'swarm'>;

/** The part of a finding that does not come from its trial. */
export type Violation = Pick<Finding, 'name' | 'concern' | 'property' | 'cause' | 'measured'> &
  Pick<FindingMessages, 'breaks' | 'alsoBreaks' | 'why'> &
  Partial<Pick<Finding, 'guesses'>>;

export type Reason = Pick<Violation, 'why' | 'cause' | 'guesses'>;

/** A trial that allows no verdict on a service. */
export interface Untested {
  readonly reason: Message;
  /** `not applicable`: there is nothing to test. `blocked`: another finding prevents the test. */
  readonly kind?: 'not applicable' | 'blocked';
}

export function notApplicable(reason: Message): Untested {
  return { reason, kind: 'not applicable' };
}

export function blocked(reason: Message): Untested {
  return { reason, kind: 'blocked' };
}

/** Undefined if the service held. */
export type Judgement = Violation | Untested | undefined;

export function isViolation(judgement: Judgement): judgement is Violation {
  return judgement !== undefined && 'name' in judgement;
}
