// The lesson panel's own words. They are downloaded with the panel, and not for the first render.

import { computed } from '@preact/signals';
import { lessonTexts as english } from '../texts/en/lessons.ts';
import { texts } from '../texts/texts.ts';
import { lessonTexts as chinese } from '../texts/zh/lessons.ts';

export const words = computed(() => (texts.value.language === 'en' ? english : chinese));
