// The search for fixes, with scripted candidates and real checks.

import { expect, test } from 'vitest';
import { applyChanges } from '../../../src/lab/fixes/edit-file.ts';
import type { Content } from '../../../src/lab/observe/service-settings.ts';
import { checkStack } from '../../../src/tools/stack-check/check.ts';
import { worseCells } from '../../../src/tools/stack-check/remedies/compare.ts';
import { withFixes } from '../../../src/tools/stack-check/remedies/find-fixes.ts';
import { brokenRule } from '../../../src/tools/stack-check/remedies/rules.ts';
import type { StackResult, TrialGroup } from '../../../src/tools/stack-check/result.ts';
import type { Verdict } from '../../../src/tools/sweep/evidence.ts';

type Values = Readonly<Record<string, Content>>;

const text = `services:
  db:
    image: postgres:16
    environment: [POSTGRES_PASSWORD=x]
    volumes: [rows:/var/lib/postgresql/data]
    deploy: { placement: { constraints: [node.role == manager] } }
  quorum: { image: bitnami/etcd:3, volumes: [log:/bitnami], deploy: { replicas: 2 } }
  web:
    image: tomcat:10
    ports: ['80:8080']
    stop_grace_period: 1m
    healthcheck: { test: /probe, interval: 5s, start_period: 60s }
    deploy: { replicas: 2, update_config: { parallelism: 0, monitor: 20s } }
volumes: { rows: {}, log: {} }
`;
const changesOf = (values: Values) =>
  Object.entries(values).map(([path, value]) => ({ at: ['services', ...path.split('.')], value }));
const check = (fixed: string, groups: readonly TrialGroup[]) =>
  checkStack(
    { stack: 'shop', text: fixed, env: new Map() },
    { managers: 1, workers: 1, groups: new Set(groups) },
  );

test.each<[Values, string | undefined]>([
  [{ 'web.deploy.replicas': 3, 'web.deploy.update_config.order': 'start-first' }, undefined],
  [{ 'web.deploy.replicas': 1 }, 'it lowers replicas'],
  [{ 'quorum.deploy.replicas': 3 }, 'it changes the size of a quorum'],
  [{ 'db.deploy.mode': 'global' }, 'it changes the mode'],
  [{ 'db.deploy.placement.constraints': [] }, 'it removes a constraint'],
  [{ 'db.volumes': ['rows:/elsewhere'] }, 'it removes a volume'],
  [{ 'web.stop_grace_period': '59s' }, 'it shortens a time'],
  [{ 'web.deploy.update_config.monitor': '15s' }, 'it shortens a time'],
  [{ 'db.deploy.replicas': 2 }, 'it makes two writers'],
  [{ 'db.deploy.update_config.order': 'start-first' }, 'it makes two writers'],
])('the rules judge %j: %s', async (values, rule) => {
  const before = await check(text, []);
  const after = await check(applyChanges(text, changesOf(values)), []);
  const broken = before.services.flatMap((service, i) => brokenRule(service, after.services[i]) ?? []);
  expect(broken).toEqual(rule === undefined ? [] : [rule]);
});

test('candidates that docker rejects, that break a rule or that do not help are skipped', async () => {
  const oneByOne = { 'web.deploy.update_config.parallelism': 1 };
  const candidates: readonly Values[] = [
    { 'web.deploy.mode': 'global' },
    { 'web.deploy.no_such_key': 1 },
    { ...oneByOne, 'web.stop_grace_period': '1s' },
    { 'web.hostname': 'web' },
    oneByOne,
  ];
  const { findings } = await withFixes(await check(text, ['new image']), {
    candidates: ({ service }) =>
      service === 'web' ? candidates.map((values) => ({ changes: changesOf(values), commands: [] })) : [],
    recheck: (fixes) =>
      check(
        applyChanges(
          text,
          fixes.flatMap(({ changes }) => changes),
        ),
        ['new image'],
      ),
  });
  expect(findings.find(({ service }) => service === 'web')?.fix?.changes).toEqual(changesOf(oneByOne));
});

test.each(['a', 'b'])('a fix that relies on a fix for %s includes it, and no other', async (helper) => {
  // The trials are scripted: each finding needs the changes with these names.
  const needs = new Map<string, readonly string[]>([
    ['c never-back', ['c never-back']],
    [`${helper} never-back`, [`${helper} never-back`]],
    ['a update-loses', [`${helper} never-back`, 'a update-loses']],
  ]);
  const checked = await check(text, ['new image']);
  const [template = expect.unreachable()] = checked.findings;
  const findings = (
    [
      ['c', 'never-back'],
      [helper, 'never-back'],
      ['a', 'update-loses'],
    ] as const
  ).map(([service, name]) => ({ ...template, service, name, sameCause: [] }));
  const resultWith = (applied: readonly string[]): StackResult => ({
    ...checked,
    cells: [],
    findings: findings.filter(
      ({ service, name }) => !needs.get(`${service} ${name}`)?.every((each) => applied.includes(each)),
    ),
  });
  const fixed = await withFixes(resultWith([]), {
    candidates: ({ service, name }) => [{ changes: [], commands: [`${service} ${name}`] }],
    recheck: async (fixes) => resultWith(fixes.flatMap(({ commands }) => commands)),
  });
  expect(fixed.findings.map(({ fix }) => fix?.commands)).toEqual([...needs.values()]);
  expect(fixed.fixes.flatMap(({ commands }) => commands)).toEqual([...needs.keys()]);
});

test('a cell that is no longer tested is worse', async () => {
  const result = await check(text, []);
  const withVerdict = (verdict: Verdict): StackResult => ({
    ...result,
    cells: [{ service: 'web', group: 'new image', verdict, findings: [] }],
  });
  expect(worseCells(withVerdict('held'), withVerdict('not tested'), new Set())).toHaveLength(1);
  expect(worseCells(withVerdict('not tested'), withVerdict('held'), new Set())).toEqual([]);
});
