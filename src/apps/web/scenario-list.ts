// The included scenarios, as the build lists them for the page.

/** Relative to the page. */
export const scenarioListPath = 'assets/scenarios.json';

export interface ScenarioTopic {
  readonly topic: string;
  readonly scenarios: readonly {
    readonly title: string;
    /** The name that `swarmlab run` takes. */
    readonly name: string;
    /** The path of its plan, relative to the page. */
    readonly path: string;
  }[];
}
