// Where runs and searches report their progress. It is shown only if the command has set a display (run-progress.ts).

import type { Session } from '../../lab/session/session.ts';
import type { SwarmWorld } from '../../simulation/cluster/types.ts';

export interface ProgressDisplay {
  /** Follows a world. A run may have several, one after another. */
  watch(world: SwarmWorld): void;
  /** The session of the latest run. */
  session?: Session;
  /** Without an argument, it erases the line. */
  drawBar(bar?: { readonly share: number; readonly text: string }): void;
}

/** A progress bar. */
export class Progress {
  static display: ProgressDisplay | undefined;

  /**
   * @param share the completed fraction, from 0 to 1
   * @param text shown beside the bar, cut to the width of the terminal
   */
  draw(share: number, text: string): void {
    Progress.display?.drawBar({ share, text });
  }

  end(): void {
    Progress.display?.drawBar();
  }
}
