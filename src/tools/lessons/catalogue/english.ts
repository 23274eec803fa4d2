// The English texts of a lesson in progress, for the terminal and the playground.

import { feedback } from './en/feedback.ts';
import { goals } from './en/goals.ts';
import { replay } from './en/replay.ts';
import { tradeOffText } from './en/trade-offs.ts';

export const english = { ...feedback, goals, tradeOff: tradeOffText, replay };
