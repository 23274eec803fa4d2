// Programs written against a release go on working: the scenarios, scripts and plans that came with it, as they were then. The step
// `package` of `.ci/run` compiles them, and the programs in `types`.

import { readdirSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { openWorld } from '../../src/apps/web/worker/worlds.ts';
import { readLink } from '../../src/lab/session/plan/link.ts';
import { checkPlan, readPlan } from '../../src/lab/session/plan/read.ts';
import { loadScenarios } from '../../src/tools/io/load-scenario.ts';
import { runScenario } from '../../src/tools/run/scenario.ts';
import { runPlan, runScript } from '../support/run-script.ts';
import { inBothTiers, inFullRun, tierItems } from '../support/tiers.ts';

const folder = fileURLToPath(new URL('programs/', import.meta.url));
const files = readdirSync(folder)
  .filter((name) => name !== 'types')
  .sort((a, b) => (a < b ? -1 : 1));

const stepDown = 'timed out after 5s waiting for the leader to step down';

/**
 * These files assert something that a real swarm does not do. For each scenario in them: which check fails and
 * how its message starts, or `undefined` if it passes.
 */
const mistaken: Record<string, readonly (string | undefined)[]> = {
  // An update takes the slots in random order (R-O75).
  'after-you.ts': ['check 6: the one that waits, though a port is free: expected ["edge.1"]', undefined],
  // The routing mesh holds the port while the other old task runs, so the first task in host mode fails (R-N28).
  'any-door.ts': ['check 8: gave up waiting for the update of web to be completed: it is paused'],
  // After a long outage, managers take more than a few seconds to reconnect (R-R232).
  'disruptive-servers.ts': [
    'check 5: its term: expected 2',
    undefined,
    `check 6: ${stepDown}`,
    // A removed node is refused before it can be told of its removal (R-R244).
    'check 3: timed out after 1m waiting for manager3 to hear that it was removed',
  ],
  'healing-hurts.ts': [`check 4: ${stepDown}`, undefined],
  // The old member stays reachable, because a new manager responds at its address.
  'lost-disk.ts': [
    'check 3: the managers of the swarm: expected ["manager1 ready in touch", "manager2 ready in touch", "manager3 down Unreachable"',
  ],
  // A node for which the network has no address rejects the task.
  'new-for-ever.ts': ['check 6: timed out after 15s waiting for web to converge'],
  // The error of a task whose image cannot be pulled is "No such image", not that of the pull.
  'works-on-one-node.ts': [
    'check 1: how many nodes reject it, as without credentials: expected 2, found 0',
    'check 2: expected that it says: No such image',
  ],
};

const scenarioFiles = files.filter((name) => name.endsWith('.ts'));
const run = (name: string) => loadScenarios(folder + name).map((each) => runScenario(each, { seed: '1' }));

async function runShell(name: string) {
  let output = '';
  const print = (text: string): void => {
    output += text;
  };
  const { exitCode } = await runScript(folder + name, {
    seed: '1',
    invariants: false,
    out: print,
    err: print,
  });
  return { exitCode, output };
}

test('there are programs', () => {
  expect(files.length).toBe(61);
});

test.each(tierItems(scenarioFiles.filter((name) => !(name in mistaken))))('%s', inBothTiers, (name) => {
  for (const { failure, promises } of run(name)) {
    expect(failure).toBeUndefined();
    expect(promises).toBeGreaterThan(0);
  }
});

// With these seeds it picks a machine that is off, and groups that are empty.
test.each(['5', '6', '8'])('random-faults.ts with seed %s', inFullRun, (seed) => {
  const outcomes = loadScenarios(`${folder}random-faults.ts`).map((each) => runScenario(each, { seed }));
  expect(outcomes.map(({ failure }) => failure)).toEqual([undefined]);
});

test.each(Object.entries(mistaken))('%s fails only where it is mistaken', (name, expected) => {
  const failures = run(name).map(({ failure, promises }, i) =>
    failure?.replace(/^at [\d:.]+(?=: )/, `check ${promises + 1}`).slice(0, expected[i]?.length),
  );
  expect(failures).toEqual(expected);
});

test.each(tierItems(files.filter((name) => name.endsWith('.sh') && name !== 'private-image.sh')))(
  '%s',
  inBothTiers,
  async (name) => {
    const { exitCode, output } = await runShell(name);
    expect(exitCode, output.slice(-500)).toBe(0);
  },
);

// It makes the mistake of works-on-one-node.ts.
test('private-image.sh fails only where it looks for the error of the pull', async () => {
  const { exitCode, output } = await runShell('private-image.sh');
  expect(output.trimEnd().split('\n').at(-1)).toMatch(
    /^Rejected .*No such image: registry\.example\.com\/app:1/,
  );
  expect(exitCode).toBe(1);
});

test('plan.json', async () => {
  let said = '';
  const say = (text: string): void => {
    said += text;
  };
  const plan = readPlan(readFileSync(`${folder}plan.json`, 'utf8'));
  const { exitCode } = await runPlan(plan, { seed: plan.seed, invariants: false, out: say, err: say });
  expect(exitCode, said.slice(-500)).toBe(0);
  expect(said).toContain('docker service create -d --name web --replicas 4 nginx');
});

/** The same plan in an address, as that release wrote it. */
const link =
  '1~0.1.0~eJxtjstugzAQRX9ldNe2BHmQ1l32M6pWcsxArBhDPRRSUf69okFKFHU3unMfZ0Lpa5YeBlnxXPGhqJzLdk-V3UKhCzbCTJDRpibYI8xVUhg4iW8jTK4gzCUMDlBw4Ut6TkumsdHWnARmqzC26fx3b2aF4CMLzNsEu-zuBQr9d8cwKFt35kTCafCOySW2PZMuSetoG6aRj6R14i54Z4V2FGsfL5jV2pXflwV7JJesnOg6n9_5isW38K9om1tsPPnAJIG5ozx7obKlFasT0p_0Q6MjHZZH5FvlPnuY5kvHrifXxoFTzeUC_2j_n-DjFfP7PP8CEemCEA';

test('a link', async () => {
  const { plan } = await readLink(link);
  expect(checkPlan(plan)).toEqual(readPlan(readFileSync(`${folder}plan.json`, 'utf8')));
});

test('the page opens that link, and says that its version produced a different run', async () => {
  const { branches, notice } = await openWorld({ kind: 'link', text: link });
  expect(branches).toHaveLength(1);
  expect(notice).toEqual({ what: 'differs', release: '0.1.0' });
});
