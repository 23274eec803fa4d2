// One part of a fix: what the user is told to change, and how a test makes that change.

import type { SpecEdit } from '../../lab/fixes/catalogue.ts';
import type { Remedy } from '../../lab/fixes/remedies.ts';
import type { Session } from '../../lab/session/session.ts';
import type { ClusterRequest } from '../../lab/setup/cluster.ts';
import type { Swarm } from '../../simulation/cluster/swarm.ts';
import type { LoadBalancerConfig } from '../../simulation/cluster/traffic/load-balancer.ts';
import type { Fiber } from '../../simulation/engine/fiber.ts';
import type { ClusterSpec } from '../../simulation/model/spec.ts';

export interface RemedyPart {
  /** A later remedy for the same setting replaces this one. */
  readonly setting: string;
  /** The advice, such as `give web 2 replicas (--replicas 2)`. */
  readonly text: string;
  /** The remedy as `--set` settings, if they can express it. This `text` is the advice with those options. */
  readonly settings?: { readonly set: readonly string[]; readonly text: string } | undefined;
  /** Text to append to `text`: what the first run with the remedy has shown. */
  readonly observed?: () => string | undefined;
  /** If there are `settings`, this edit is needed only where an update by the workload undoes them. */
  readonly service?: { readonly name: string; readonly change: SpecEdit };
  readonly swarm?: (spec: ClusterSpec) => ClusterSpec;
  readonly balancer?: (config: LoadBalancerConfig) => LoadBalancerConfig;
  /** Completes "..., which". */
  readonly drawback?: string | undefined;
  readonly cluster?: (cluster: ClusterRequest) => ClusterRequest;
  /** Runs the commands that an operator would type, each when it is due. It is started in each world. */
  readonly commands?: (swarm: Swarm) => Fiber<void>;
  readonly onSession?: (session: Session) => void;
  /** Set if the remedy labels single machines. `moved` means that they leave another zone. */
  readonly labels?: 'added' | 'moved';
}

/** A change to try, or several that only work together. `false` stands for a change that does not apply. */
export type OfferedRemedy = RemedyPart | Remedy | readonly (RemedyPart | Remedy | false)[] | false;
