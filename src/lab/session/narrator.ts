// The callbacks with which a session reports commands and captions to the recorder of chapters (see `lab say`).

import { failureWith } from '../base/failure.ts';
import { type Check, list, options, text } from '../base/validate.ts';
import type { TrafficOptions } from '../observe/request-sender.ts';
import { parseSubject } from '../observe/view-model/subject.ts';
import type { Caption, RaftLog } from './plan/narration.ts';

export interface SayOptions {
  /** What the picture is about, as in a lesson's `subject` block: `vote`, `entry`, `service web`. Default: everything. */
  readonly subject?: string | readonly string[];
  /** The text in Chinese. */
  readonly zh?: string;
}

export const checkSay: Check = options<SayOptions>({
  subject: (what, value) => list(text)(what, [value].flat()),
  zh: text,
});

/** @param output what the command has printed, or the rows that a typed listing has returned */
export type OnResult = (hasFailed: boolean, output: string | readonly unknown[]) => void;

export interface Narrator {
  onChapter(caption: Caption): void;
  /** Called when a command starts. */
  onCommand(machine: string, words: readonly string[]): OnResult;
  /** @param words the arguments of the command that has written the text, if there is one */
  onStderr(text: string, words: readonly string[] | undefined): void;
  /** Called when a scenario starts to send requests. Returns a function that is called when the scenario stops. */
  onRequests(options: TrafficOptions): () => void;
  /** Called when `lab.raft` creates nodes outside the swarm. */
  onHarness(readLogs: () => readonly RaftLog[]): void;
  onHarnessLine(text: string): void;
}

/** @throws ScenarioFailure if a subject is malformed */
export function captionOf(text: string, { subject = [], zh }: SayOptions): Caption {
  const subjects = [subject].flat().map((line) => {
    const parsed = parseSubject(line);
    if ('problem' in parsed)
      throw failureWith(
        { kind: 'invalid value', value: line, expected: { example: 'service web' } },
        parsed.problem,
      );
    return parsed;
  });
  return { text: String(text), ...(zh && { zh }), ...(subjects.length > 0 && { subjects }) };
}
