// The files of `sim-scenarios/`, which Vite bundles into one download.

import type { Scenario } from '../../../lab/api/scenario.ts';
import { ScenarioCatalogue } from './scenario-catalogue.ts';

const modules = import.meta.glob<Scenario | readonly Scenario[]>('../../../../sim-scenarios/*.ts', {
  eager: true,
  import: 'default',
});
const texts = import.meta.glob<string>('../../../../sim-scenarios/*.{sh,md}', {
  eager: true,
  import: 'default',
  query: '?raw',
});

const pathOf = (file: string): string => `../../../../sim-scenarios/${file}`;

export const catalogue = new ScenarioCatalogue(
  texts[pathOf('README.md')] ?? '',
  (file) => texts[pathOf(file)] ?? modules[pathOf(file)] ?? [],
);
