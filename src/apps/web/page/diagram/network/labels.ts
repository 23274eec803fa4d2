// The labels of the map in the chosen language.

import { computed } from '@preact/signals';
import { labelsIn } from '../../../../../lab/observe/view-model/network/labels.ts';
import { language } from '../../state/preferences.ts';

export const labels = computed(() => labelsIn[language.value]);
