// The Chinese texts of a lesson in progress.

import type { english } from './english.ts';
import { feedback } from './zh/feedback.ts';
import { goals } from './zh/goals.ts';
import { replay } from './zh/replay.ts';
import { tradeOffText } from './zh/trade-offs.ts';

export const chinese: typeof english = { ...feedback, goals, tradeOff: tradeOffText, replay };
