// The included scenarios as the playground lists them, read from the disk instead of the bundle.

import { readFileSync } from 'node:fs';
import { ScenarioCatalogue } from '../../../src/apps/web/worker/scenario-catalogue.ts';
import { loadScenarios } from '../../../src/tools/io/load-scenario.ts';

export const catalogue = new ScenarioCatalogue(readFileSync('sim-scenarios/README.md', 'utf8'), (file) =>
  file.endsWith('.sh')
    ? readFileSync(`sim-scenarios/${file}`, 'utf8')
    : loadScenarios(`sim-scenarios/${file}`),
);

export const included = catalogue.topics.flatMap(({ scenarios }) => scenarios);
