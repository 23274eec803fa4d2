// The labels of the map in the chosen language.

import { computed } from '@preact/signals';
import { texts } from '../../texts/texts.ts';

export const labels = computed(() => texts.value.networkLabels);
