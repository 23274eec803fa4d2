// The Chinese catalogue of the stack check. Only the playground loads it, on demand.

import { chinese as project } from '../../project/catalogue/chinese.ts';
import type { Catalogue } from './english.ts';
import { advice } from './zh/advice.ts';
import { data } from './zh/data.ts';
import { fixes } from './zh/fixes.ts';
import { guesses } from './zh/guesses.ts';
import { outages } from './zh/outages.ts';
import { proxies } from './zh/proxies.ts';
import { report } from './zh/report.ts';
import { trials } from './zh/trials.ts';

export const chinese: Catalogue = {
  ...project,
  ...advice,
  ...data,
  ...fixes,
  ...guesses,
  ...outages,
  ...proxies,
  ...report,
  ...trials,
};
