// The fix that is printed under a finding removes that finding, without the other fixes.

import { expect, test } from 'vitest';
import { type CheckSettings, checkStack } from '../../../src/tools/stack-check/check.ts';
import { occurrences } from '../../../src/tools/stack-check/finding.ts';
import { withFixesApplied } from '../../../src/tools/stack-check/remedies/apply.ts';
import { caseSeeds, cases, inBothTiers } from '../../support/tiers.ts';
import { checkAndFix, fileOf, found } from './checks.ts';
import { flawedStack } from './flawed-stacks.ts';

/** Checks the stack again with each printed fix. Returns the findings that remain, as `NAME SERVICE`. */
async function remainingFindings(text: string, settings: CheckSettings) {
  const result = await checkAndFix(fileOf(text), settings);
  const remaining: string[] = [];
  for (const finding of result.findings) {
    if (finding.fix === undefined) continue;
    const { managers, workers } = result;
    const [files, size] = withFixesApplied([fileOf(text)], {}, { managers, workers }, [finding.fix]);
    const again = found(await checkStack(files, { ...settings, ...size }));
    const fixed = occurrences([finding]).filter(({ service }) => !finding.unfixed?.includes(service));
    remaining.push(
      ...fixed.map(({ name, service }) => `${name} ${service}`).filter((each) => again.includes(each)),
    );
  }
  return { result, remaining };
}

test('a finding that the fix of another finding removes gets that fix', async () => {
  const { result, remaining } = await remainingFindings(
    `services:
  api: { image: 'nginx:1.27', deploy: { restart_policy: { condition: on-failure } } }
  proxy:
    image: traefik:v3.6
    command: ['--entrypoints.web.address=:80', --certificatesresolvers.le.acme.storage=/certs/acme.json]
    ports: ['80:80']
    volumes: [certs:/certs]
    deploy:
      placement: { constraints: [node.role == manager] }
      update_config: { order: start-first }
      restart_policy: { condition: on-failure }
volumes: { certs: {} }`,
    { groups: new Set(['new image', 'engine restart']) },
  );
  const fixOf = (name: string) => result.findings.find((each) => each.name === name)?.fix;
  expect(fixOf('two-writers')?.changes.map(({ value }) => value)).toContain('stop-first');
  expect(fixOf('two-writers')).toBe(fixOf('data-left-behind'));
  expect(remaining).toEqual([]);
});

/** The gate runs only the trials that show most findings. */
const trials = cases<CheckSettings>({ groups: new Set(['new image', 'engine restart']) }, {});

test.for(caseSeeds(1, 20))(
  'each fix of the generated stack %i removes its finding',
  inBothTiers,
  async (seed) => {
    const { text, size } = flawedStack(seed);
    const { remaining } = await remainingFindings(text, { ...size, ...trials });
    expect(remaining, text).toEqual([]);
  },
);
