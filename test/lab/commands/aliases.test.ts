// Command and flag names from earlier releases keep working, and are hidden from help and completion.

import { expect, test } from 'vitest';
import { asHelp } from '../../../src/lab/commands/command.ts';
import { labCommands } from '../../../src/lab/commands/lab.ts';
import { flagsOf } from '../../../src/simulation/docker/command-line/command.ts';
import { CommandHarness } from './harness.ts';

/** Runs a command, then uses the service, and returns everything that the command may have affected. */
function outcomeOf(line: string) {
  const stage = new CommandHarness(1, 1);
  stage.docker('service create -d --name web -p 8080:80 nginx');
  stage.lab('wait converged web');
  stage.lab('link manager1 worker1 --mtu 1400');
  const result = stage.lab(line);
  stage.docker('service update -d --force web');
  const load = stage.lab('load manager1:8080 worker1:8080 --for 20s --rate 1');
  return { result, load, story: stage.session.story, digest: stage.digest };
}

test.each([
  ['repair', 'mend', '%', 0],
  ['property', 'promise', "% 'always web responds'", 0],
  ['random', 'draw', '% 1000000', 0],
  ['--max-failed', '--most-failed', 'load worker1:9 --for 1s % 3', 1],
  ['--message', '--say', 'expect leader %=elected', 0],
  ['--health-interval', '--health-every', 'balancer front worker1:8080 % 500ms', 0],
  ['--response-time', '--serves-in', 'image nginx % 2s', 0],
  ['--response-size', '--answer-size', 'image nginx % 100k', 0],
  ['--if-unavailable', '--without', 'image nginx --needs db:5432 % waits', 0],
])('%s is also accepted as %s', (name, alias, line, exitCode) => {
  const outcome = outcomeOf(line.replace('%', name));
  expect(outcome.result.exitCode).toBe(exitCode);
  expect(outcomeOf(line.replace('%', alias))).toEqual(outcome);

  // Help and completion are both built from `asHelp`.
  const listed = labCommands
    .map(asHelp)
    .flatMap((command) => [command.name, ...flagsOf(command).map((flag) => `--${flag.name}`)]);
  expect(listed).toContain(name);
  expect(listed).not.toContain(alias);
});
