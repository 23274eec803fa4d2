// While virtual time runs, the page redraws for every frame of its worker, which takes most of a core.

import type { ToPage } from '../../../../src/apps/web/protocol.ts';

/**
 * Runs in the page, before its own scripts. While time runs, the page then gets its frames in batches, as on a busy
 * machine, and draws once for each. No message is dropped, and their order is kept.
 */
export function batchFrames(): void {
  const gap = 150;
  window.Worker = class extends Worker {
    constructor(...args: ConstructorParameters<typeof Worker>) {
      super(...args);
      const held: ToPage[] = [];
      const release = () => {
        for (const data of held.splice(0)) this.dispatchEvent(new MessageEvent('message', { data }));
      };
      this.addEventListener('message', (event: MessageEvent<ToPage>) => {
        if (!event.isTrusted) return;
        event.stopImmediatePropagation();
        const { data } = event;
        held.push(data);
        if (data.kind !== 'frame' || data.frame.speed === 0) release();
        else if (held.length === 1) setTimeout(release, gap);
      });
    }
  };
}
