// Shrinking, explaining and fixing only add to the report of a violation. An error in one of these steps becomes a line
// of that report, so the user still gets the violation and its exit code.

type Step =
  | 'shrink the faults'
  | 'explain the failure'
  | 'follow the outage'
  | 'try other seeds'
  | 'look for a fix'
  | 'draw the page'
  | 'repeat the run'
  | 'save the counterexample';

export interface StepErrors {
  /** One sentence for each step that has thrown an error. */
  readonly stepErrors?: readonly string[] | undefined;
}

export function stepErrorText(step: Step, error: unknown): string {
  const [message] = (error instanceof Error ? error.message : String(error)).split('\n');
  return `swarmlab could not ${step}: ${message}`;
}

/** Returns the result of `work`, or else `fallback` with the error. */
export async function optionalStep<Result extends StepErrors>(
  step: Step,
  fallback: Result,
  work: () => Promise<Result>,
): Promise<Result> {
  try {
    return await work();
  } catch (error) {
    return { ...fallback, stepErrors: [...(fallback.stepErrors ?? []), stepErrorText(step, error)] };
  }
}
