// The part of a session that conditions and properties need for their evaluation.

import type { Swarm } from '../../simulation/cluster/swarm.ts';
import type { Fibers } from '../base/fibers.ts';
import type { Inspector } from '../observe/inspector.ts';
import type { NotSimulatedList } from '../observe/not-simulated.ts';
import type { StoryKind } from '../observe/story/story.ts';
import type { Subjects } from './conditions/subjects.ts';
import type { Properties } from './properties.ts';

export interface PropertyHost {
  readonly swarm: Swarm;
  readonly inspector: Inspector;
  readonly notSimulated: NotSimulatedList;
  readonly fibers: Fibers;
  readonly subjects: Subjects;
  readonly properties: Properties;
  /** The injector of a test's faults. */
  readonly faults: Readonly<
    Record<'hasSource' | 'isActing' | 'isRequested' | 'isWorkloadOver' | 'hasInjected', boolean>
  > & { readonly beganAt: number | undefined };
  /** The command lines of this world, from which its plan is made. */
  readonly history: { add(at: number, machine: string, line: string): void } | undefined;
  readonly checks: { exemptions: Set<string> | undefined };
  addStoryLine(kind: StoryKind, who: string, text: string): void;
  onWorldReplaced(listener: () => void): void;
}
