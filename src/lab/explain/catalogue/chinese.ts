// The Chinese catalogue. Output of Docker and text from the user are not translated.

import type { Catalogue } from './english.ts';
import { advice } from './zh/advice.ts';
import { allocator } from './zh/allocator.ts';
import { causes } from './zh/causes.ts';
import { common } from './zh/common.ts';
import { containers } from './zh/containers.ts';
import { data } from './zh/data.ts';
import { filters } from './zh/filters.ts';
import { future } from './zh/future.ts';
import { messages } from './zh/messages.ts';
import { network } from './zh/network.ts';
import { nodes } from './zh/nodes.ts';
import { phases } from './zh/phases.ts';
import { raft } from './zh/raft.ts';
import { reasons } from './zh/reasons.ts';
import { refusalTexts } from './zh/refusals.ts';
import { scheduler } from './zh/scheduler.ts';
import { services } from './zh/services.ts';
import { tasks } from './zh/tasks.ts';
import { terms } from './zh/terms.ts';
import { updates } from './zh/updates.ts';

const entries = {
  // No prototype, for a faster start (see english.ts).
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

export const chinese: Catalogue = entries;
