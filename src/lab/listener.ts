// The callbacks through which the lab reports what a script does, for the story and for recording a plan.

import type { ImageScript } from './image.ts';

export interface Audience {
  /** The script added a line to the story. */
  say(text: string): void;
  /** A node of a `RaftHarness` did something. */
  told(who: string, text: string): void;
  /** Requests were started, or have a result. */
  requested(who: string, text: string): void;
  /** An assertion passed. */
  kept(description: string): void;
  /** A command is about to run on a machine, with this standard input. */
  typed(host: string, command: string, stdin: string): void;
  /** The behaviour of an image was set. */
  onImage?(name: string, script: ImageScript, on: string | undefined): void;
  /** A docker command printed an error or a warning. */
  refused(host: string, text: string): void;
}
