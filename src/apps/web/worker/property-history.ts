// Records when each property of a session was stated, met and violated, for the page's timeline. Only the
// session's current world (its simulated swarm, which a command can replace) is covered.

import { english } from '../../../lab/explain/catalogue/english.ts';
import { render } from '../../../lab/explain/catalogue/message.ts';
import { causeText } from '../../../lab/explain/cause-text.ts';
import type { Outage } from '../../../lab/observe/outages/recorder.ts';
import type { PropertyFailure } from '../../../lab/properties/failure.ts';
import type { ProbedCondition, StatedProperty } from '../../../lab/properties/stated-property.ts';
import type { Session } from '../../../lab/session/session.ts';
import type { Swarm } from '../../../simulation/cluster/swarm.ts';
import { reportedCause } from '../../../tools/run/cause.ts';
import { ViolationCauses } from '../../../tools/run/violation-causes.ts';
import type { PropertyEvent, PropertyView } from '../property-view.ts';
import type { Timeline } from './timeline.ts';

interface Entry extends Pick<StatedProperty, 'monitor' | 'statedAt'> {
  readonly swarm: Swarm;
  /** The outages that a `--persistent` property had in earlier worlds. They are not shown. */
  readonly earlierOutages: ReadonlySet<Outage>;
  metAt?: number;
  endedAt?: number;
  failure?: PropertyEvent;
  /** The monitor's state when it was last sent to the timeline. */
  shown?: { readonly metSince: number | undefined; readonly outage: Outage | undefined };
}

export class PropertyHistory {
  readonly #session: Session;
  readonly #causes = new ViolationCauses();
  #entries: Entry[] = [];
  readonly #newEvents: PropertyEvent[] = [];
  /** The number of violations, in all worlds. */
  violations = 0;

  constructor(session: Session) {
    this.#session = session;
    const { properties } = session;
    properties.keepsGoing = true;
    this.#causes.watch(session);
    properties.onStated = ({ monitor, statedAt }) => {
      const earlierOutages = new Set(monitor.result.outages);
      this.#entries.push({ monitor, statedAt, swarm: session.swarm, earlierOutages });
    };
    properties.onFailure = (failure, probed) => this.#onFailure(failure, probed);
    session.onWorldReplaced(() => {
      this.#entries = this.#entries.filter(({ swarm }) => swarm === session.swarm);
    });
  }

  /** Sends any changes to the timeline. Call it between any two events. */
  update(timeline: Timeline): void {
    let hasChanged = this.#newEvents.length > 0;
    for (const entry of this.#entries) hasChanged = this.#refresh(entry) || hasChanged;
    if (hasChanged) timeline.takeProperties(this.#entries.map(viewOf), this.#newEvents.splice(0));
  }

  /** Updates an entry from its monitor. @returns whether the entry has changed */
  #refresh(entry: Entry): boolean {
    const { monitor, shown } = entry;
    const { metSince, outage, wasMet } = monitor.state;
    const hasJustEnded = entry.endedAt === undefined && !monitor.isActive && (wasMet || monitor.hasFailed);
    // Use `hasEvidence`, not `wasMet`: a `never` property counts as met before it has been evaluated.
    const isFirstMet = entry.metAt === undefined && monitor.hasEvidence;
    const isSame = shown !== undefined && shown.metSince === metSince && shown.outage === outage;
    if (isSame && !hasJustEnded && !isFirstMet) return false;
    entry.shown = { metSince, outage };
    if (isFirstMet) entry.metAt = monitor.now;
    if (hasJustEnded) entry.endedAt = monitor.now;
    return true;
  }

  #onFailure(failure: PropertyFailure, probed: ProbedCondition | undefined): void {
    const { property, verdict = 'violated', never: wasNeverTrue = false, subject } = failure;
    const detailed = this.#causes.add(failure, probed, this.#session);
    const { cause, causeKind } = reportedCause(failure, probed, detailed, this.#session);
    // If too few tasks run (a shortfall), the event uses the wording of the explanations instead of `cause`.
    const detailedCause = probed?.condition?.kind === 'running' ? detailed : undefined;
    const event: PropertyEvent = {
      what: 'property',
      at: this.#session.swarm.world.now,
      property,
      verdict,
      wasNeverTrue,
      subject,
      cause:
        detailedCause?.kind === 'shortfall'
          ? render(causeText(detailedCause).line, english).replace(/\.$/, '')
          : cause,
      ...(causeKind && { causeKind }),
    };
    const entry = this.#entries.find(
      (each) => each.monitor.hasFailed && each.failure === undefined && each.monitor.result.text === property,
    );
    if (entry !== undefined) entry.failure = event;
    this.#newEvents.push(event);
    if (verdict === 'violated') this.violations += 1;
  }
}

function viewOf({
  monitor: { result },
  statedAt,
  earlierOutages,
  metAt,
  endedAt,
  failure,
}: Entry): PropertyView {
  const { text, operator, within } = result;
  const outages = result.outages.flatMap((outage) => (earlierOutages.has(outage) ? [] : { ...outage }));
  return { text, operator, within, statedAt, metAt, endedAt, outages, failure };
}
