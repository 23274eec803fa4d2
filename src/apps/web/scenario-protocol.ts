// The messages between the page and the worker that lists and records the included scenarios.

/** The name of that worker. It runs the same file as the playground's worker. */
export const recorderName = 'recorder';

/** The page sends one of these to have it recorded. */
export interface ListedScenario {
  readonly title: string;
  /** The title in Chinese. */
  readonly zh?: string | undefined;
  /** The name that `swarmlab run` takes. */
  readonly name: string;
  /** Its position among the scenarios of its file, from 0. */
  readonly index: number;
}

export interface ScenarioTopic {
  readonly topic: string;
  readonly scenarios: readonly ListedScenario[];
}

export type FromRecorder =
  /** The worker's first message. */
  | { readonly kind: 'list'; readonly topics: readonly ScenarioTopic[] }
  /** `text` is a plan with its narration. */
  | { readonly kind: 'recorded'; readonly name: string; readonly text: string }
  | { readonly kind: 'failed'; readonly reason: string }
  | { readonly kind: 'not loaded' };
