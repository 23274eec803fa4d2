// The condition language: its parser, and its use in `lab wait` and `lab expect`.

import { describe, expect, test } from 'vitest';
import { parseCondition, parseProperty } from '../../../../src/lab/properties/conditions/parse.ts';
import { runLines } from '../run.ts';

describe('the parser', () => {
  test.each([
    ['all converged', 'eventually all converged'],
    ['all settled', 'eventually all settled'],
    ['Eventually, web.running==3 within 1m', 'eventually web.running = 3 within 60s'],
    ['always: leader', 'leader'],
    ['3scale.running>=1', 'always 3scale.running >= 1'],
  ])('reads %j as %j', (written, current) => {
    expect({ ...parseProperty(written), text: current }).toEqual(parseProperty(current));
  });

  test('tells keywords from services of the same name', () => {
    expect(parseCondition(['image responds'])).toEqual({ kind: 'responds', service: 'image' });
    expect(parseCondition(['never responds'])).toEqual({ kind: 'responds', service: 'never' });
    expect(parseCondition(['converged', 'responds'])).toEqual({ kind: 'converged', service: 'responds' });
  });

  test.each([
    [['node worker1 redy'], 'a state is one of ready, down, unknown, disconnected, not "redy"'],
    [['tasks web'], 'tasks SERVICE COUNT [NODE]: COUNT is missing'],
    [['failed'], 'failed SERVICE: SERVICE is missing'],
    [['leader a b'], 'leader [NODE]: unexpected "b"'],
    [['web.running => 2'], 'a comparison is >=, <=, >, < or =, not "=>"'],
    [['web.running >= 1.5'], 'a count is a whole number, not "1.5"'],
    [['web.running', '2'], 'the comparison is missing; put the condition in quotes'],
    [['converged', ''], 'has an empty argument: is a variable unset?'],
    [['covnerged web'], 'did you mean "converged web"?'],
    [['web respond'], 'did you mean "web responds"?'],
    [['web.success >= 99%'], 'the window is missing; add one such as "over 5m"'],
    [['web.success >= 99 over 1m'], 'a share is from 0% to 100%, such as 99.5%, not "99"'],
    [['web.success >= 101% over 1m'], 'a share is from 0% to 100%'],
    [['web.success >= 99% over 0s'], 'a window is from 1s to 24h, not "0s"'],
    [['sometimes leader within 1m'], '"sometimes" covers the whole run'],
    [['always'], '"always" is not a condition'],
    [[''], 'a condition is missing'],
    [['leader within -1s'], 'a duration cannot be negative'],
    [['leader within 30'], 'missing unit in duration "30"'],
  ])('rejects %j', (args, message) => {
    expect(() => parseProperty(...args)).toThrow(message);
  });

  test('rejects a temporal operator in a condition', () => {
    expect(() => parseCondition(['leader within 5s'])).toThrow('is a property, not a condition');
  });
});

describe('lab wait and lab expect', () => {
  const setup = `docker service create -d --name web -p 80:80 --replicas 2 nginx
docker service create -d --name db --mount source=data,target=/data example/db`;

  async function failedAssertions(script: string) {
    return (await runLines([['5s', `${setup}\n${script}`]], { managers: 1, workers: 1 })).checks.failed.map(
      ({ message }) => message,
    );
  }

  test.each([
    'web.running >= 2',
    'web responds',
    'db keeps its data',
    'has quorum',
    'all converged',
    'all settled',
  ])('accept %j', async (condition) => {
    const script = `lab wait '${condition}'; lab expect '${condition}'; lab expect --not '${condition}'`;
    expect(await failedAssertions(script)).toEqual([
      expect.stringContaining(`expected not ${condition}, but `),
    ]);
  });

  test('see data that was lost before they were called', async () => {
    const drain = "docker node update --availability drain $(docker service ps db --format '{{.Node}}')";
    const check = 'sleep 20; lab expect db keeps its data';
    const restart =
      "docker service update --force --constraint-add node.hostname==$(docker service ps db --format '{{.Node}}') db";
    expect(await failedAssertions(`sleep 9; ${restart}; ${check}`)).toEqual([]);
    expect(await failedAssertions(`sleep 9; ${drain}; ${check}`)).toEqual([
      expect.stringContaining('does not have the data that was written to /data'),
    ]);
  });

  test.each([
    ["lab expect 'wbe.running <= 1'", 'there is no service wbe; did you mean web?'],
    ['lab expect --not failed wbe', 'there is no service wbe'],
    ['lab crash manager1; lab expect --not tasks web 2', 'but no manager runs'],
    ['lab expect node worker1 redy', 'not "redy"'],
    ['lab expect --nto leader', 'unknown flag: --nto'],
  ])('`%s` fails a plan', async (script, message) => {
    expect(await failedAssertions(script)).toEqual([expect.stringContaining(message)]);
  });
});
