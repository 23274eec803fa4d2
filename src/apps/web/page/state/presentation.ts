// Opens the presentation, whose code is loaded on demand.

import { signal } from '@preact/signals';
import type { VersionMap } from '../../../../lab/observe/view-model/task-versions.ts';
import type { Presentation } from '../presentation/presentation.tsx';
import { notify } from './notices.ts';

/** The component that takes the place of the page while a run is presented. */
export const presentation = signal<typeof Presentation | undefined>(undefined);

/** The version of each task, by its ID. Empty outside the presentation. */
export const taskVersions = signal<VersionMap>(new Map());

/** The index of the step that is presented. Undefined until the presentation has chosen its first one. */
export const presentedStep = signal<number | undefined>(undefined);

export function present(): void {
  presentFrom(undefined);
}

/** @param step undefined for the step at the moment that is shown */
export function presentFrom(step: number | undefined): void {
  presentedStep.value = step;
  import('../presentation/presentation.tsx').then(
    (module) => {
      presentation.value = module.Presentation;
    },
    () => notify({ what: 'no presentation' }),
  );
}
