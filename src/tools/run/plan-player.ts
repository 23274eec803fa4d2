// Types the lines of a plan as the playground does, so that a caller can read the swarm at any moment on the way.

import type { Plan } from '../../lab/session/plan/plan.ts';
import { timedLines } from '../../lab/session/plan/read.ts';
import { setupOfPlan } from '../../lab/session/races.ts';
import { Session } from '../../lab/session/session.ts';
import { Terminals } from '../../lab/shell/terminals.ts';

export class PlanPlayer {
  readonly session: Session;
  readonly terminals: Terminals;
  /** The lines that have not been typed yet. */
  #lines: ReturnType<typeof timedLines>;

  /** @param onSession called before the first line */
  constructor(plan: Plan, onSession?: (session: Session) => void) {
    this.session = new Session(setupOfPlan(plan), { hasStory: false });
    this.session.properties.keepsGoing = true;
    onSession?.(this.session);
    this.terminals = new Terminals({ session: this.session, print: () => {} });
    this.#lines = timedLines(plan, this.session.swarm.machines[0]?.name ?? '');
  }

  get now(): number {
    return this.session.swarm.world.now;
  }

  /**
   * Types each line up to `end` at its time.
   * @throws ScenarioFailure if a line cannot be typed
   */
  async typeUntil(end: number): Promise<void> {
    const due = this.#lines.filter(({ at }) => at <= end);
    this.#lines = this.#lines.filter(({ at }) => at > end);
    for (const { at, on, type } of due) {
      await this.terminals.advance(at, () => true);
      this.terminals.type(on, type);
    }
  }

  /** As `typeUntil`, and then handles all events up to `end`. */
  async playUntil(end: number): Promise<void> {
    await this.typeUntil(end);
    await this.terminals.advance(end, () => true);
  }
}
