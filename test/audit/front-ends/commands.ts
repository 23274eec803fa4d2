// Audits what only a whole command says: the counterexample of a campaign, caveats, and the causes of the stack check.

import { dirname } from 'node:path';
import { runCommand } from '../../../src/apps/cli/run/run.ts';
import { parseSchedule } from '../../../src/lab/session/faults/schedule.ts';
import { second } from '../../../src/simulation/model/duration.ts';
import type { Caveat } from '../../../src/tools/sweep/caveats.ts';
import { captured } from '../../apps/cli/captured.ts';
import { inProcess } from '../../apps/cli/in-process.ts';
import { withSteps } from '../../support/report-steps.ts';
import { check } from '../../tools/stack-check/checks.ts';
import type { Audit } from '../checks/phases.ts';
import { outagesOf } from '../experiments.ts';
import { type Incident, lastSecond } from '../incident.ts';
import { onFile } from '../on-file.ts';
import { scenarioSource } from '../script.ts';
import { checkLength } from './reports.ts';

/** The last line of JSON that a command prints for a file. */
async function resultOf(name: string, text: string, command: (file: string) => Promise<{ out: string }>) {
  const { out } = await onFile(name, text, command);
  return JSON.parse(out.trim().split('\n').at(-1) ?? '');
}

/** A campaign chooses and shrinks the faults itself. @returns its counterexample as JSON; empty if there is none */
export async function auditCampaign(audit: Audit): Promise<string> {
  const calm: Incident = { ...audit.incident, steps: [] };
  const source = `export default ${scenarioSource(calm, { observer: 'property', until: 0 })};`;
  const flags = [
    '--seeds',
    `${calm.seed}..${calm.seed}`,
    '--bail',
    '--processes',
    '1',
    '--fault-kinds',
    'crash,cut',
  ];
  const [found] =
    (
      await resultOf('incident.mjs', source, (file) =>
        inProcess(['campaign', file, '--json', ...flags], dirname(file)),
      )
    ).counterexamples ?? [];
  const { faults, ...rest } = parseSchedule('its schedule', found?.schedule ?? 'none');
  // An incident has no forced race or leader.
  if (found?.outage === undefined || rest.races || rest.leaders || calm.condition === 'responds') return '';
  const incident = { ...calm, seed: found.seed, steps: faults.map((fault) => ({ fault })) };
  // A schedule may be longer than an incident.
  const lastFault = Math.max(0, ...faults.map(({ start }) => start / second));
  const limit = calm.condition === 'invariant' ? 0 : calm.limit;
  const outages = outagesOf(
    incident,
    { condition: calm.condition, rules: 'verdict' },
    await audit.experiments.snapshotsOf(incident, Math.ceil(lastFault) + lastSecond),
  );
  const violated = outages.find(({ from, to }) => to - from >= limit - 0.5);
  audit.findings.check(
    'violation',
    violated !== undefined || limit === 0,
    'the polls show no outage above the limit',
  );
  if (violated !== undefined) await checkLength({ ...audit, incident }, found.outage, violated.from);
  return JSON.stringify(found);
}

/** Scripts that pass, each with a text that would be false of it. */
const caveatScripts: readonly (readonly [
  name: string,
  text: (incident: Incident) => string,
  never: RegExp,
])[] = [
  [
    'labels.mjs',
    ({
      workers,
    }) => `export default { title: 'Labels', cluster: { managers: 3, workers: ${workers} }, script(lab) {
      lab.crash('manager2', 'manager3');
      lab.expect('no labels', lab.nodes().every(({ labels }) => labels.size === 0));
    } };`,
    /status/,
  ],
  [
    'paused.sh',
    () => `lab cluster --managers 1 --workers 0; lab image shop:2 --missing
      for n in 1 2; do printf 'services: {web: {image: "shop:%s"}}' $n | docker stack deploy -c - --detach=false shop | cat; done
      lab expect 'update shop_web paused'`,
    /without its stack/,
  ],
];

/** @returns the script and its caveats */
export async function auditCaveats({ incident, findings }: Audit): Promise<string> {
  const [name = '', textOf, never] = caveatScripts[Number(incident.seed) % caveatScripts.length] ?? [];
  const text = textOf?.(incident) ?? '';
  const { caveats = [], passed }: { caveats?: Caveat[]; passed: boolean } = await resultOf(
    name,
    text,
    (file) => captured(() => runCommand(file, { ...withSteps(), json: true, seed: incident.seed })),
  );
  findings.check('script passes', passed, `${name} fails`);
  for (const caveat of caveats)
    findings.check(
      `caveat ${caveat.id}`,
      !never?.test(`${caveat.text} ${caveat.remedy}`),
      `the run has nothing of the kind: ${caveat.text}`,
    );
  return `${text}\n${JSON.stringify(caveats)}`;
}

/** The key that a finding about a recovery names must change that recovery. @returns the stack and its findings */
export async function auditStackCheck({ incident, findings }: Audit): Promise<string> {
  const pick = <T>(divisor: number, ...values: T[]) =>
    values[Math.floor(Number(incident.seed) / divisor) % values.length];
  const values = {
    interval: pick(1, '5s', '220s'),
    delay: pick(2, '5s', '115s', '10m'),
    max_attempts: pick(7, 0, 1, 50),
    condition: pick(11, 'any', 'any', 'none'),
  };
  const usual = { interval: '5s', delay: '5s', max_attempts: 0, condition: 'any' };
  const stackOf = ({ interval, ...restart_policy }: typeof values) =>
    JSON.stringify({
      services: {
        web: { image: 'nginx', healthcheck: { test: 'true', interval }, deploy: { restart_policy } },
      },
    });
  const run = (text: string) => check(text, ['machine lost'], { workers: 1 });
  const recoveryOf = ({ cells }: Awaited<ReturnType<typeof run>>) =>
    cells.find(({ service, group }) => service === 'web' && group === 'machine lost');
  const result = await run(stackOf(values));
  for (const { name, cause, why } of result.findings.filter(({ name }) => name === 'never-back')) {
    const key = Object.keys(usual).find((each) => each === cause.at(-1));
    if (key === undefined) {
      findings.silence = `${name} names no setting`;
      continue;
    }
    // With all other settings as usual, this one alone must keep the service down for longer.
    const alone = {
      ...usual,
      ...Object.fromEntries(Object.entries(values).filter(([each]) => each === key)),
    };
    const [slow, fast] = [recoveryOf(await run(stackOf(alone))), recoveryOf(await run(stackOf(usual)))];
    const delay = (slow?.downtime ?? 0) - (fast?.downtime ?? 0);
    findings.check(`stack check ${key}`, delay > 30, `"${why}", but it costs ${delay} s`);
  }
  return `${stackOf(values)}\n${result.findings.map(({ name, why }) => `${name}: ${why}`).join('\n')}`;
}
