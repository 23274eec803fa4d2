// Opens the presentation, whose code is loaded on demand.

import { signal } from '@preact/signals';
import type { Presentation } from '../presentation/presentation.tsx';
import { notify } from './notices.ts';

/** The component that takes the place of the page while a run is presented. */
export const presentation = signal<typeof Presentation | undefined>(undefined);

export function present(): void {
  import('../presentation/presentation.tsx').then(
    (module) => {
      presentation.value = module.Presentation;
    },
    () => notify({ what: 'no presentation' }),
  );
}
