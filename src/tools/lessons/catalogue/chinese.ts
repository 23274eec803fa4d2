// The Chinese texts of a lesson in progress.

import type { english } from './english.ts';
import { feedback } from './zh/feedback.ts';
import { goals } from './zh/goals.ts';
import { priceText } from './zh/prices.ts';
import { replay } from './zh/replay.ts';

export const chinese: typeof english = { ...feedback, goals, price: priceText, replay };
