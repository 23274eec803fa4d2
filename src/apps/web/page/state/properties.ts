// The properties of the branch that is shown, at the moment that is shown.

import { computed } from '@preact/signals';
import { type PropertyEvent, violationsIn } from '../../property-view.ts';
import { second } from '../timeline/format-time.ts';
import { explain } from './explanation.ts';
import { tell } from './worker-link.ts';
import { marks, now } from './world.ts';

/** How long a violation makes the headline. */
const violationShown = 10 * second;

const violations = computed(() => violationsIn(marks.value.properties));

/** The latest one. Of several at once, the first. */
export const recentViolation = computed(() => {
  const at = violations.value.findLast((each) => each.at <= now.value)?.at;
  return at === undefined || now.value - at >= violationShown
    ? undefined
    : violations.value.find((each) => each.at === at);
});

/** Pauses at the moment of a failure, and explains it. */
export function showFailure({ at, subject }: PropertyEvent): void {
  tell({ kind: 'speed', speed: 0 });
  tell({ kind: 'seek', to: at });
  explain({ name: subject, at });
}
