// Audits generated workloads. With CASES, it prints every finding and the totals; docs/dev/auditor.md has the command.

import process from 'node:process';
import { expect, test } from 'vitest';
import { caseSeeds, inSoak } from '../support/tiers.ts';
import { auditWorkload } from './auditor.ts';
import { hasData } from './incident.ts';

const isOnlyFixes = process.env.ONLY_FIXES !== undefined;

async function audit(seeds: readonly number[]): Promise<void> {
  const silent = new Map<number, string>();
  const wrong = { incidents: new Map<number, string>(), histories: new Map<number, string>() };
  const checked = new Map<string, number>();
  const grave: string[] = [];
  let withData = 0;
  const print = (text: string) => process.env.CASES && process.stdout.write(`${text}\n`);
  for (const seed of seeds) {
    const { incident, results } = await auditWorkload(seed, isOnlyFixes);
    if (hasData(incident)) withData += 1;
    for (const [name, { findings, text }] of results) {
      for (const [kind, count] of findings.checked) checked.set(kind, (checked.get(kind) ?? 0) + count);
      const part = ['subjects', 'failed script'].includes(name) ? wrong.histories : wrong.incidents;
      const list = findings.falseClaims.length > 0 ? part : findings.silence ? silent : undefined;
      if (findings.silence) silent.set(seed, text);
      if (list === undefined) continue;
      list.set(seed, `workload ${seed}, ${name}: ${text}`);
      if (findings.isGrave) grave.push(`workload ${seed}, ${name}: ${text}`);
      print(`\n${list === part ? 'FALSE' : 'SILENT'} ${list.get(seed)}`);
    }
  }
  print(
    [...checked]
      .map(([kind, count]) => `${count} ${kind}`)
      .sort((a, b) => Number.parseInt(b, 10) - Number.parseInt(a, 10))
      .join(', '),
  );
  const emptyStarts = [...checked].reduce(
    (sum, [kind, n]) => sum + (kind.startsWith('empty start') ? n : 0),
    0,
  );
  const total = new Set([...wrong.incidents.keys(), ...wrong.histories.keys()]).size;
  print(
    `${seeds.length} workloads, ${withData} with data: ${total} (${((100 * total) / seeds.length).toFixed(1)} %) fail a check of truth or completeness (${wrong.incidents.size} incidents and ${wrong.histories.size} histories), and ${silent.size} lack a cause`,
  );
  print(
    `${checked.get('fix') ?? 0} fixes and ${checked.get('advice') ?? 0} pieces of advice were run. ${emptyStarts} empty starts were looked for in a text. Findings of a harmful fix, of advice that is refused or has no effect, or of an empty start that is not mentioned: ${grave.length}`,
  );
  expect(checked.size).toBeGreaterThan(isOnlyFixes ? 0 : 10);
  expect(grave.length, grave.join('\n\n')).toBe(0);
  expect(total, [...wrong.incidents.values(), ...wrong.histories.values()].join('\n\n')).toBe(0);
  expect(silent.size, [...silent.values()].join('\n\n')).toBeLessThanOrEqual(Math.ceil(0.1 * seeds.length));
}

test('the first workload has no false claim, and no fix does harm', () => audit([1]));

test('no workload has a false claim, few lack a cause, and no fix does harm', inSoak, () =>
  audit(caseSeeds(10)),
);
