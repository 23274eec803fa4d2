// The lesson panel's own words.

import { computed } from '@preact/signals';
import { texts } from '../texts/texts.ts';

export const words = computed(() => texts.value.lessonPanel);
