// The English catalogue of the stack check. It defines the ID and the parameters of every message.

import { english as project } from '../../project/catalogue/english.ts';
import { advice } from './en/advice.ts';
import { data } from './en/data.ts';
import { fixes } from './en/fixes.ts';
import { guesses } from './en/guesses.ts';
import { outages } from './en/outages.ts';
import { proxies } from './en/proxies.ts';
import { report } from './en/report.ts';
import { trials } from './en/trials.ts';

export const english = {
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

/** The type of every language's catalogue. A missing or mistyped translation is a compile error. */
export type Catalogue = typeof english;
