// For one incident, a report, the stack check and `lab explain` offer the same remedy with the same values.

import seedrandom from 'seedrandom';
import { expect, test } from 'vitest';
import { splitCommandLine } from '../../../src/lab/base/shell-words.ts';
import { RunRecord } from '../../../src/lab/explain/record.ts';
import { explanationText } from '../../../src/lab/explain/text.ts';
import { updateLine } from '../../../src/lab/fixes/forms.ts';
import type { TrialGroup } from '../../../src/tools/stack-check/result.ts';
import { explainIn } from '../../lab/explain/harness.ts';
import { sessionAfter } from '../../lab/shell/run.ts';
import { fixesIn, partsOf, settingsIn } from '../../pairs/apply-fix.ts';
import { caseSeeds, inBothTiers } from '../../support/tiers.ts';
import { checkAndFix, fileOf, postgres } from '../stack-check/checks.ts';
import { commandsOnScripts } from '../sweep/commands.ts';

const { run } = commandsOnScripts('fix');

interface Incident {
  /** The keys of the service. */
  readonly keys: string;
  /** The startup time of the program in `image`, in seconds. */
  readonly startup: number;
  /** Default: none. */
  readonly workers?: number;
  /** The commands after the deploy, and the trials of the stack check that do the same. */
  readonly steps: string;
  readonly trials: readonly TrialGroup[];
  readonly property: string;
  readonly finding: string;
  readonly expected: readonly string[];
}

const image = 'example/app:1-alpine';
const startFirst = 'deploy: { update_config: { order: start-first } }';
const update = 'docker service update -d --force shop_app';
/** Twice the startup time in whole minutes, and at least three. */
const startPeriod = (startup: number) => `health-start-period=${Math.max(3, Math.ceil(startup / 30))}m`;

const kinds: readonly ((between: (min: number, max: number) => number) => Incident)[] = [
  (between) => {
    const startup = between(40, 130);
    return {
      keys: `image: ${image}, healthcheck: { test: /ready, interval: ${between(2, 6)}s, retries: ${between(1, 3)} }`,
      startup,
      steps: 'sleep 60',
      trials: [],
      property: 'eventually shop_app.running >= 1 within 5m',
      finding: 'never-comes-up',
      expected: [startPeriod(startup)],
    };
  },
  (between) => {
    const [startup, port] = [between(10, 40), between(3000, 9000)];
    return {
      keys: `image: ${image}, ports: ['80:${port}'], ${startFirst}`,
      startup,
      steps: `sleep 60; ${update}; sleep 90`,
      trials: ['new image'],
      property: 'shop_app responds within 5s',
      finding: 'update-loses',
      expected: [
        `health-cmd=nc -z 127.0.0.1 ${port}`,
        'health-interval=5s',
        startPeriod(startup),
        'health-timeout=5s',
      ],
    };
  },
  (between) => ({
    keys: `${postgres}, volumes: ['rows:/var/lib/postgresql/data'], ${startFirst}`,
    startup: 0,
    steps: `sleep ${between(20, 60)}; ${update}; sleep 30`,
    trials: ['new image'],
    property: 'shop_app.running <= 1',
    finding: 'two-writers',
    expected: ['update-order=stop-first'],
  }),
  (between) => ({
    keys: `image: ${image}, ports: [{ mode: host, published: ${between(80, 9000)}, target: 80 }], deploy: { mode: global, update_config: { order: start-first, failure_action: rollback } }`,
    // With fewer machines or a slower start, the stack check rejects the remedy, because it lengthens an outage.
    workers: 4,
    startup: between(1, 2),
    steps: `sleep 20; ${update}; sleep 90`,
    trials: ['new image'],
    property: 'converged shop_app within 1m',
    finding: 'update-stuck',
    expected: ['update-order=stop-first'],
  }),
];

/** The settings of a `docker service update`, as `name=value`. */
function flagsIn(command = ''): readonly string[] {
  const words = splitCommandLine(command).filter((word) => word !== '--detach' && word !== '--force');
  return words.flatMap((word, i) => (word.startsWith('--') ? `${word.slice(2)}=${words[i + 1]}` : [])).sort();
}

test.each(caseSeeds(3, 40))('incident %i', inBothTiers, async (seed) => {
  const random = seedrandom(String(seed));
  const kind = kinds[(seed - 1) % kinds.length] ?? expect.unreachable();
  const {
    keys,
    startup,
    workers = 0,
    steps,
    trials,
    property,
    finding,
    expected,
  } = kind((min, max) => min + Math.floor(random() * (max - min + 1)));
  const cluster = `lab cluster --managers 1 --workers ${workers}`;
  const text = `services: { app: { ${keys} } }\nvolumes: { rows: {} }`;
  const deploy = `lab image ${image} --listens-after ${startup}s
    cat > shop.yml <<'END'\n${text}\nEND\ndocker stack deploy -d -c shop.yml shop`;

  const images = new Map([[image, { respondsAfter: `${startup}s` }]]);
  const { findings } = await checkAndFix(fileOf(text), {
    managers: 1,
    workers,
    groups: new Set(trials),
    images,
  });
  const { changes = [] } = findings.find(({ name }) => name === finding)?.fix ?? {};

  const { session } = await sessionAfter([cluster, deploy, steps].join('\n'));
  const explanation = explanationText(explainIn(RunRecord.of(session.swarm.world), 'shop_app'));
  const report = await run([cluster, deploy, `lab property '${property}'`, steps]);
  const settings = fixesIn(report.text).flatMap(partsOf).flatMap(settingsIn);

  expect(
    {
      check: flagsIn(updateLine(changes, 'shop_app')),
      explain: flagsIn(/^ {2}(docker service update .*)$/m.exec(explanation)?.[1]),
      report: settings.map((setting) => setting.replace('shop_app.', '')).sort(),
    },
    `${explanation}\n${report.text}`,
  ).toEqual({ check: expected, explain: expected, report: expected });
});
