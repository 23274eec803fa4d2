// Whether there is a stack check, and whether it is in view. The rest of its state is loaded with it.

import { signal } from '@preact/signals';

export const checkDialog = signal<'none' | 'open' | 'closed'>('none');
