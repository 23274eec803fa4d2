// The steps of a run. generated-steps.slow.test.ts and included.slow.test.ts check their facts.

import { assert, expect, test } from 'vitest';
import { recordFile } from '../../../src/apps/cli/run/record-file.ts';
import type { WorldSource } from '../../../src/apps/web/protocol.ts';
import { Branches } from '../../../src/apps/web/worker/branches.ts';
import { stepsOfShown } from '../../../src/apps/web/worker/steps.ts';
import { openWorld, runOf } from '../../../src/apps/web/worker/worlds.ts';
import { subjectLine } from '../../../src/lab/observe/view-model/subject.ts';
import { readPlan } from '../../../src/lab/session/plan/read.ts';
import { chapterTexts } from '../../../src/tools/chapters/catalogue/en/chapters.ts';
import { stepTexts } from '../../../src/tools/chapters/catalogue/en/steps.ts';
import { sentenceOf } from '../../../src/tools/chapters/steps/sentence.ts';
import { machinesOf, printedBy, type Step } from '../../../src/tools/chapters/steps/step.ts';
import { captured } from '../../apps/cli/captured.ts';
import { temporaryFolder } from '../tolerance/files.ts';
import { storyOf } from './story.ts';

const { write } = temporaryFolder();

async function stepsIn(
  source: Exclude<WorldSource, { kind: 'live' }>,
  entrySince?: number,
): Promise<readonly Step[]> {
  const branches = new Branches(() => {});
  const opened = await openWorld(source);
  assert(opened.branches !== undefined);
  branches.all = [...opened.branches];
  return await stepsOfShown(branches, entrySince);
}

const stepsOf = (script: string) => stepsIn({ kind: 'plan', plan: storyOf(script).plan });
const kinds = (steps: readonly Step[]) => steps.map(({ event }) => event.what).join(' ');
const sentences = (steps: readonly Step[]) =>
  steps.map((step) => sentenceOf(step, { ...stepTexts, chapters: chapterTexts }));

test('an election is shown vote by vote, and gives its chapter a subject', async () => {
  const steps = await stepsOf(
    'lab cluster --managers 5 --workers 0; lab say Election; lab crash manager1; sleep 30',
  );
  expect(kinds(steps)).toBe('opening no-leader timeout asks voted leads chapter-end end');
  expect(steps[0]?.subjects.map(subjectLine)).toEqual(['vote']);
});

test('an entry is on the leader, on a majority and committed, and one without a majority is never committed', async () => {
  const steps = await stepsOf(`lab cluster --managers 5 --workers 0
    lab say One; echo a | docker config create a -
    lab say Two; lab partition manager1,manager2 manager3,manager4,manager5; echo b | docker config create b - || true`);
  const progress = steps.flatMap(({ event }) => ('holders' in event ? `${event.what} ${event.holders}` : []));
  expect(progress).toEqual([
    'appended 1',
    'copied 3',
    expect.stringMatching(/^committed/),
    'appended 1',
    'copied 2',
  ]);
  expect(sentences(steps).join()).toMatch(/3 of 5 managers: a majority.*2 of 5 managers: no majority/);
});

test('the filters name the excluded nodes, and the slots of an update share a step', async () => {
  const steps = await stepsOf(`lab cluster --managers 1 --workers 2
    lab say Create; docker node update --availability drain worker2
    docker service create --name web --replicas 6 --constraint node.role==worker nginx:1
    lab say Update; docker service update -d --image nginx:2 --update-delay 3s web; sleep 60`);
  expect(sentences(steps)).toContain('For web, the scheduler excludes manager1 and worker2.');
  expect(steps.find(({ event }) => event.what === 'excluded')?.event).toMatchObject({
    reasons: [
      { reason: 'constraints', constraints: ['node.role==worker'], machines: ['manager1'] },
      { reason: 'drain', machines: ['worker2'] },
    ],
  });
  const update = steps.filter(({ chapter }) => chapter === 1);
  expect(kinds(update)).toMatch(/^opening update-started stopped started started update-ended/);
  expect(update.slice(3, 5).map(({ merged }) => merged.length)).toEqual([1, 5]);
});

test('an old task that runs beside its replacement is told apart from it', async () => {
  const steps = await stepsOf(`lab cluster --managers 1 --workers 0
    docker service create --name web nginx:1
    lab say Update; docker service update --image nginx:2 --update-order start-first web`);
  expect(sentences(steps).join(' ')).toContain(
    'runs nginx:2, beside nginx:1. The old task of web.1 on manager1 has stopped, and its replacement runs.',
  );
});

test('the services of a chapter are drawn together once they exist, and a rejection is no failure', async () => {
  const steps = await stepsOf(`lab cluster --managers 1 --workers 0
    lab say Both; docker node update --label-add disk=ssd manager1; docker service create --name web nginx
    docker service create --name db --constraint node.labels.disk==ssd -e POSTGRES_PASSWORD=example postgres
    docker node update --label-rm disk manager1; sleep 1`);
  const drawn = steps.filter(({ event }) => event.what === 'started').map(({ subjects }) => subjects);
  expect(drawn.map((each) => each.map(({ name }) => name))).toEqual([['web'], ['web', 'db']]);
  expect(sentences(steps).join(' ')).toContain('db.1 on manager1 has been rejected');
});

test('repeated failures are counted over the run, and then decide the placement', async () => {
  const steps = await stepsOf(`lab cluster --managers 1 --workers 1
    docker service create --name web --constraint node.role==manager web:1
    docker service update -d --constraint-rm node.role==manager web
    lab image web:1 --exit 1 --after 1s --on worker1
    lab say Fail; docker service scale -d web=2; sleep 60
    lab say Avoid; lab kill web manager1; sleep 10`);
  expect(sentences(steps).join(' ')).toMatch(
    /web.2 on worker1 has failed again \(5 times by now\).*avoids nodes on which web has failed repeatedly, and places web.\d on manager1/,
  );
});

test('a run without chapters has steps, also as a saved session', async () => {
  const { narration, ...plan } = storyOf(
    'lab cluster --managers 3 --workers 0; sleep 1; lab crash manager1; sleep 30',
  ).plan;
  const steps = await stepsIn({ kind: 'plan', plan });
  expect(kinds(steps)).toBe('start no-leader timeout asks voted leads end');
  const text = (await runOf(plan)).session.save();
  expect(await stepsIn({ kind: 'file', name: 'saved', text })).toEqual(steps);
});

test('a task on a dead node, the outage of a service and a task that runs twice each get a sentence', async () => {
  const steps = await stepsOf(`lab cluster --managers 1 --workers 2
    docker service create --name db --constraint node.hostname==worker1 -e POSTGRES_PASSWORD=example postgres
    docker service create --name web --replicas 2 --constraint node.role==worker nginx
    lab say Crash; lab crash worker1; docker service scale -d web=4; sleep 30
    lab say Split; lab restart worker1; sleep 10; lab isolate worker2; sleep 30`);
  expect(sentences(steps).join('\n')).toMatch(
    /db is down: it falls to 0 of 1 task.*worker1 is off, but not marked as down yet.*now run twice: worker2 is marked as down/s,
  );
  const lost = steps.find(({ event }) => event.what === 'tasks-lost');
  expect(lost?.subjects.map(subjectLine)).toEqual(['service db', 'service web']);
  const twice = steps.findLast(({ event }) => event.what === 'started');
  expect(twice && machinesOf(twice)).toEqual(['worker1', 'worker2']);
});

test('a caption shows the services that it mentions, once they exist', async () => {
  const steps = await stepsOf(`lab cluster --managers 1 --workers 0
    lab say 'web comes first.'; docker service create --name web nginx
    lab say 'db starts beside web.'; docker service create --name db -e POSTGRES_PASSWORD=example postgres; sleep 5`);
  const captions = steps.filter(({ event }) => event.what === 'opening' || event.what === 'chapter-end');
  expect(captions.slice(-2).map(({ subjects }) => subjects.map(({ name }) => name))).toEqual([
    [],
    ['db', 'web'],
  ]);
  // The wait at the chapter's end does not bring its caption back.
  expect(sentences(captions.slice(-2))).toEqual(['db starts beside web.', 'The chapter ends.']);
});

test('tasks that fail within a moment share a step, and a promotion makes no leader its own follower', async () => {
  const steps = await stepsOf(`lab cluster --managers 1 --workers 2
    lab image bad:1 --exit 1 --after 2s; lab crash manager1; lab restart manager1; sleep 5
    lab say Promote; docker node promote worker1; sleep 2
    lab say Crash; docker service create -d --name bad --replicas 6 bad:1; sleep 8`);
  expect(kinds(steps)).not.toContain('follows');
  expect(steps.find(({ merged }) => merged[0].what === 'failed')?.merged.map(({ what }) => what)).toEqual([
    ...Array(6).fill('failed'),
    'outage',
  ]);
});

test('a step has the command that caused it, and the next steps have it until a fault', async () => {
  const create =
    "docker service create -d --name agent --mode global -e 'A=b c' --constraint node.role==worker app:1";
  const steps = await stepsOf(`lab cluster --managers 1 --workers 1
    lab say Create; ${create}; sleep 5; docker service ls > /dev/null
    docker service update --image app:2 agent; lab crash worker1; sleep 20`);
  const shown = (kind: string) => steps.findLast(({ event }) => event.what === kind)?.commands;
  expect(shown('created')).toEqual({ lines: [create], areCause: true });
  expect(shown('placed')).toEqual({ lines: [create], areCause: false });
  expect(shown('update-started')).toEqual({
    lines: ['docker service update --image app:2 agent'],
    areCause: true,
  });
  expect(shown('believed')).toBeUndefined();
});

test('while tasks wait, each step has the reason of each node, with the constraints that it fails', async () => {
  const steps = await stepsOf(`lab cluster --managers 1 --workers 2
    lab say Create; docker node update --label-add env=prod worker1
    docker service create -d --name api --replicas 2 --replicas-max-per-node 1 --constraint node.role==worker --constraint node.labels.env==prod api
    sleep 10; lab say Label; docker node update --label-add env=prod worker2; sleep 10`);
  const waiting = (kind: string) => steps.findLast(({ event }) => event.what === kind)?.waiting;
  expect(waiting('opening')?.[0]?.reasons).toEqual([
    {
      reason: 'constraints',
      constraints: ['node.role==worker', 'node.labels.env==prod'],
      machines: ['manager1'],
    },
    { reason: 'max replicas', constraints: [], machines: ['worker1'] },
    { reason: 'constraints', constraints: ['node.labels.env==prod'], machines: ['worker2'] },
  ]);
  expect(JSON.stringify(waiting('labels'))).not.toContain('worker2');
  expect(waiting('end')).toEqual([]);
});

test('an update names its monitor period, and a failed one its numbers', async () => {
  const steps = await stepsOf(`lab cluster --managers 1 --workers 0; lab image bad --exit 1 --after 2s
    docker service create --name web --replicas 4 --update-monitor 15s --update-max-failure-ratio .25 nginx
    lab say Pause; docker service update -d --image bad web; sleep 30`);
  expect(sentences(steps).join(' ')).toMatch(
    /monitor period is 15s.*paused the update of web: it has counted 2 of 4 tasks as failed, more than --update-max-failure-ratio 0.25 allows/,
  );
});

test('a majority without a leader is no restored quorum, and a forced cluster says what it discards', async () => {
  const steps = await stepsOf(`lab cluster --managers 3 --workers 0
    lab say Lose; lab crash manager1 manager2; sleep 5; lab restart manager1 manager2; lab wait has quorum; sleep 30
    lab say Force; leader=$(docker node ls --format '{{.Hostname}} {{.ManagerStatus}}' | awk '/Leader/ {print $1}')
    lab isolate $leader; echo a | docker --context $leader config create a - || true
    docker --context $leader swarm init --force-new-cluster; sleep 5`);
  expect(sentences(steps).join(' ')).toMatch(
    /have yet to elect a leader.*only manager.*discards the uncommitted entry \d+, so "docker config create a" never takes effect/,
  );
});

test("a step's command has no password, even in a run that was not prepared for sharing", async () => {
  const flags =
    "-e DB_PASSWORD=one1 --env=API_KEY=two2 -e URL=db://me:three3@db --health-cmd 'redis-cli -a four4 ping'";
  const steps = await stepsOf(`lab cluster --managers 1 --workers 0
    lab say Create; docker service create -d --name web -e MODE=fast ${flags} nginx; sleep 1`);
  const line = steps.find(({ event }) => event.what === 'created')?.commands?.lines[0];
  expect(line).toContain('-e MODE=fast -e DB_PASSWORD=redacted');
  expect(line).not.toMatch(/one1|two2|three3|four4/);
});

test('failed commands and results have no password that a report would hide', async () => {
  const create = 'docker service create -d --name db -e DB_PASSWORD=Vt4gH2jKl6Qz postgres';
  const steps = await stepsOf(`lab cluster --managers 1 --workers 0
    lab say Twice; ${create}; ${create} || true
    lab say Read; docker service inspect db --format '{{index .Spec.TaskTemplate.ContainerSpec.Env 0}}'
    lab say Refused; docker service create --bogus -e API_TOKEN=Qz7Lm2Xc9Rt4 nginx || true
    lab say Generated; docker service create -d --name job alpine login Hs8Kd3Wq7Zp1Vb5n; sleep 1`);
  const shown = JSON.stringify(steps);
  expect(steps.filter(({ event }) => event.what === 'result').length).toBeGreaterThanOrEqual(3);
  expect(shown).toContain('"output":"DB_PASSWORD=redacted');
  expect(shown).not.toMatch(/Vt4gH2jKl6Qz|Qz7Lm2Xc9Rt4|Hs8Kd3Wq7Zp1Vb5n/);
});

test.each([
  ['--force', 'service web'],
  ['--image nginx:2', 'update web'],
])('the new tasks of an update with %s have the picture of `%s`', async (flag, subject) => {
  const steps = await stepsOf(`lab cluster --managers 1 --workers 1
    docker service create --name web --replicas 4 nginx:1
    lab say Update; docker service update -d ${flag} web; sleep 20`);
  expect(steps.findLast(({ event }) => event.what === 'started')?.subjects.map(subjectLine)).toEqual([
    subject,
  ]);
});

test('memory is left out while there is plenty', async () => {
  const steps = await stepsOf(`lab cluster --managers 1 --workers 0
    lab image app:1 --memory 100m
    lab say Create; docker service create --name app app:1`);
  expect(kinds(steps)).toContain('started');
  expect(steps.flatMap(({ memory = [] }) => memory)).toEqual([]);
});

test('a connection is said to recover only after its partition has ended', async () => {
  const steps = await stepsOf(`lab cluster --managers 3 --workers 0
    lab say Cut; lab isolate manager1; sleep 30`);
  expect(kinds(steps)).toContain('timeout');
  expect(sentences(steps).join()).not.toContain('not recovered');
});

test('a request comes after the fault that was injected in the same moment', async () => {
  const { plan } = storyOf({
    title: '',
    cluster: { managers: 1, workers: 1 },
    script(lab) {
      lab.service.create('web', { image: 'nginx', publish: ['80:80'] });
      lab.untilConverged('web');
      lab.say('Close');
      lab.closePort('worker1', '4789/udp');
      lab.request('manager1:80');
    },
  });
  expect(kinds(await stepsIn({ kind: 'plan', plan }))).toContain('opening fault request');
});

test('the last step of a scenario that throws says that it has failed, and why', async () => {
  const file = write(
    'a.mjs',
    "export default { title: 't', cluster: { managers: 1 }, script() { throw new Error('no such thing'); } };",
  );
  let text = '';
  await captured(async () => {
    ({ text } = await recordFile(file));
    return 0;
  });
  const end = (await stepsIn({ kind: 'plan', plan: readPlan(text) })).at(-1);
  assert(end !== undefined);
  expect(sentenceOf(end, { ...stepTexts, chapters: chapterTexts })).toBe(
    'The run has failed, and ends here.',
  );
  expect(printedBy(end.event)).toContain('no such thing');
});
