// The lesson panel's own words.

import { computed } from '@preact/signals';
import { language } from '../state/preferences.ts';
import { en, zh } from '../texts/lessons.ts';

export const words = computed(() => (language.value === 'zh' ? zh : en));
