// Remembers what was last sent to the page, so that frames carry only changes.

import type { UpdateViewModel } from '../../../lab/observe/view-model/update-view.ts';
import type { MachineViewModel, ViewModel } from '../../../lab/observe/view-model/view-model.ts';
import type { SwarmWorld } from '../../../simulation/cluster/types.ts';
import type { Frame, LinkViewModel, Marks } from '../protocol.ts';

export class SentState {
  #world: SwarmWorld | undefined;
  #events = -1;
  #machines: readonly MachineViewModel[] = [];
  #marks: Marks | undefined;
  #links = '';
  #updates = '';
  #frame = '';

  /** Makes the next frame complete. */
  forget(): void {
    this.#world = undefined;
    this.#machines = [];
    this.#marks = undefined;
    this.#links = '?';
    this.#updates = '?';
  }

  /** The parts of a frame that are new. */
  news(
    world: SwarmWorld,
    picture: Omit<ViewModel, 'machines'>,
    machines: readonly MachineViewModel[],
    marks: Marks,
    links: readonly LinkViewModel[],
    updates: readonly UpdateViewModel[],
  ): Pick<Frame, 'picture' | 'machines' | 'marks' | 'links' | 'updates'> {
    const isNew = world !== this.#world || picture.events !== this.#events;
    const changed = machines.flatMap((machine, place) =>
      machine === this.#machines[place] ? [] : [[place, machine] as const],
    );
    const linksText = JSON.stringify(links);
    const updatesText = JSON.stringify(updates);
    const news = {
      ...(isNew && { picture }),
      ...(changed.length > 0 && { machines: changed }),
      ...(marks !== this.#marks && { marks }),
      ...(linksText !== this.#links && { links }),
      ...(updatesText !== this.#updates && { updates }),
    };
    this.#world = world;
    this.#events = picture.events;
    this.#machines = machines;
    this.#marks = marks;
    this.#links = linksText;
    this.#updates = updatesText;
    return news;
  }

  /** Whether a frame differs from the previous one. */
  isNew({
    now,
    end,
    speed,
    behind,
    picture,
    machines,
    marks,
    links,
    updates,
    flights,
    requests,
    network,
    beside,
  }: Frame): boolean {
    const ofBeside = beside && [
      beside.picture.now,
      beside.picture.events,
      beside.marks.timelineEvents.length,
    ];
    const text = [now, end, speed, behind, ofBeside].join();
    const isSame =
      text === this.#frame && flights.length === 0 && (beside?.requests ?? network) === undefined;
    this.#frame = text;
    return !isSame || [picture, machines, marks, links, updates, requests].some((part) => part !== undefined);
  }
}
