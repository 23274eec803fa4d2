// The English catalogue. It defines the ID and the parameters of every message.

import { refusalTexts } from '../../../simulation/model/images/refusal-text.ts';
import { advice } from './en/advice.ts';
import { allocator } from './en/allocator.ts';
import { causes } from './en/causes.ts';
import { common } from './en/common.ts';
import { containers } from './en/containers.ts';
import { data } from './en/data.ts';
import { filters } from './en/filters.ts';
import { future } from './en/future.ts';
import { messages } from './en/messages.ts';
import { network } from './en/network.ts';
import { nodes } from './en/nodes.ts';
import { phases } from './en/phases.ts';
import { raft } from './en/raft.ts';
import { reasons } from './en/reasons.ts';
import { scheduler } from './en/scheduler.ts';
import { services } from './en/services.ts';
import { tasks } from './en/tasks.ts';
import { terms } from './en/terms.ts';
import { updates } from './en/updates.ts';

const entries = {
  // Without a prototype, V8 builds a hash table. An ordinary object of this size takes quadratic time at each start.
  __proto__: null,
  ...advice,
  ...allocator,
  ...causes,
  ...common,
  ...containers,
  ...data,
  ...filters,
  ...future,
  ...messages,
  ...network,
  ...nodes,
  ...phases,
  ...raft,
  ...reasons,
  ...refusalTexts,
  ...scheduler,
  ...services,
  ...tasks,
  ...terms,
  ...updates,
};

export const english: Catalogue = entries;

/** The type of every language's catalogue. A missing or mistyped translation is a compile error. */
export type Catalogue = Omit<typeof entries, '__proto__'>;
