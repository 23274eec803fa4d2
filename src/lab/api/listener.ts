// The callbacks through which the lab reports what a script does, for the story and for recording a plan.

import type { ImageScript } from './image.ts';

export interface LabListener {
  /** The script added a line to the story. */
  onSay(text: string): void;
  /** A node of a `RaftHarness` did something. */
  onRaft(who: string, text: string): void;
  /** Requests were started, or have a result. */
  onRequest(who: string, text: string): void;
  /** An assertion passed. */
  onAssertion(description: string): void;
  /** A command is about to run on a machine, with this standard input. */
  onCommand(host: string, command: string, stdin: string): void;
  /** The behaviour of an image was set. */
  onImage?(name: string, script: ImageScript, on: string | undefined): void;
  /** A wait for a service, or for every service, has ended within its limit. */
  onConverged?(service: string | undefined, limit: string): void;
  /** A docker command printed an error or a warning. */
  onStderr(host: string, text: string): void;
}
