// The English texts of a lesson in progress, for the terminal and the playground.

import { feedback } from './en/feedback.ts';
import { goals } from './en/goals.ts';
import { priceText } from './en/prices.ts';
import { replay } from './en/replay.ts';

export const english = { ...feedback, goals, price: priceText, replay };
