import { expect, test } from 'vitest';
import { ScenarioCatalogue } from '../../../../src/apps/web/worker/scenario-catalogue.ts';
import type { Scenario } from '../../../../src/lab/api/scenario.ts';

const scenario = (title: string, script: Scenario['script'] = () => {}): Scenario => ({
  title,
  cluster: { managers: 1, workers: 0 },
  script,
});
const row = (file: string) => `| [${file}](${file}) | Shows \`it\` |\n`;

test('the list has the topics of the README, and each scenario of a file', () => {
  const readme = `# All\n## One\n${row('a.ts')}${row('b.sh')}## Large\n${row('large/c.ts')}`;
  const catalogue = new ScenarioCatalogue(readme, (file) =>
    file === 'a.ts' ? [scenario('First'), scenario('Second')] : 'true',
  );
  const second = { title: 'Second', name: 'a', index: 1 };
  const scenarios = [
    { title: 'First', name: 'a', index: 0 },
    second,
    { title: 'Shows it', name: 'b', index: 0 },
  ];
  expect(catalogue.topics).toEqual([{ topic: 'One', scenarios }]);
  expect(catalogue.record(second).plan.narration?.title).toBe('Second');
});

test.each([
  [
    'a failed assertion',
    'a.ts',
    scenario('A', (lab) => lab.expect('the claim', false)),
    /a\.ts: .*the claim/,
  ],
  [
    'a violated property',
    'a.sh',
    "lab property 'always has quorum'; sleep 1; lab crash manager2 manager3; sleep 30",
    /has quorum" is violated/,
  ],
  ['an exit code', 'a.sh', 'true\nexit 3', /a\.sh: line 2: exit code 3/],
])('a run with %s gives no recording', (_, file, content, reason) => {
  const catalogue = new ScenarioCatalogue(row(file), () => content);
  expect(() => catalogue.record({ title: 'A', name: 'a', index: 0 })).toThrow(reason);
});
