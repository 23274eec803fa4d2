import { expect, test } from 'vitest';
import { checkStack } from '../../../src/tools/stack-check/check.ts';
import { showFinding } from '../../../src/tools/stack-check/show.ts';
import { fileOf, postgres } from './checks.ts';

test('the story of a finding leaves out the deployment, and the services of other stacks', async () => {
  const stacks = [
    fileOf(`services: { db: { ${postgres}, deploy: { placement: { constraints: [node.role==worker] } } } }`),
    { ...fileOf('services: { agent: { image: nginx, deploy: { mode: global } } }'), stack: 'logs' },
  ];
  const result = await checkStack(stacks, { managers: 1, workers: 2, groups: new Set(['power cut']) });
  const story: string[] = [];
  await showFinding(
    result,
    1,
    (_, text) => text,
    (line) => story.push(line),
  );
  expect(story.join('\n')).toMatch(/loses power.*shop_db\.1/s);
  expect(story.join('\n')).not.toMatch(/logs_agent|is created/);
});
