// Opens the presentation, whose code is loaded on demand.

import { signal } from '@preact/signals';
import type { VersionMap } from '../../../../lab/observe/view-model/task-versions.ts';
import type { Presentation } from '../presentation/presentation.tsx';
import { notify } from './notices.ts';

/** The component that takes the place of the page while a run is presented. */
export const presentation = signal<typeof Presentation | undefined>(undefined);

/** The version of each task, by its ID. Empty outside the presentation. */
export const taskVersions = signal<VersionMap>(new Map());

export function present(): void {
  import('../presentation/presentation.tsx').then(
    (module) => {
      presentation.value = module.Presentation;
    },
    () => notify({ what: 'no presentation' }),
  );
}
