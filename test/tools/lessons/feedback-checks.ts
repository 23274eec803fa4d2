// Checks the claims in a lesson's feedback against the learner's world, at the moment that "Found" describes. The
// sentences of a reason are compared with a polled copy of that world, which uses none of the code that made them.

import type { Session } from '../../../src/lab/session/session.ts';
import type { Swarm } from '../../../src/simulation/cluster/swarm.ts';
import type { Feedback, Unmet } from '../../../src/tools/lessons/grader.ts';
import { linesOf, plainText } from '../../../src/tools/lessons/lesson.ts';
import type { LessonPlayer } from '../../../src/tools/lessons/player.ts';
import { type Reason, reasonText } from '../../../src/tools/lessons/reason.ts';
import { checkCause } from '../../audit/checks/causes.ts';
import { Findings } from '../../audit/findings.ts';
import { snapshotOf } from '../../audit/polling.ts';

export interface Learner {
  readonly player: LessonPlayer;
  readonly session: Session;
  /** Every line that the learner has typed, oldest first. */
  readonly typed: readonly string[];
}

interface Scene extends Learner {
  readonly unmet: Unmet;
  /** The learner's swarm at the moment of the finding. */
  readonly swarm: Swarm;
}

const unless = (isTrue: boolean, claim: string): readonly string[] => (isTrue ? [] : [claim]);

function falseInUnmet({ unmet, player: { sandbox, section } }: Scene): readonly string[] {
  const { expected, found, isInvalid, isLater, isAfterRestart, damage, commandError, laterStep } = unmet;
  // These describe an earlier command, or compare with the start of the step. Other tests stage each of them.
  if (damage !== undefined || commandError !== undefined || section.until.length === 0) return [];
  // An earlier condition may take time, and prepare the world for a later one.
  sandbox.refresh();
  const results = section.until.map((line) => ({ ...line, ...sandbox.condition(line.text) }));
  const failed = results.find(({ succeeded, isAlways }) => !succeeded && (isAlways || !unmet.isBroken));
  if (isLater || isAfterRestart || laterStep !== undefined)
    return unless(failed === undefined, 'the goal holds now');
  return [
    ...unless(!isInvalid, `the lesson has a mistake in ${expected.text}`),
    ...unless(failed?.text === expected.text, `${expected.text} is the first condition that fails`),
    ...unless(failed?.error === '' || failed?.error === found, `it has found ${found}`),
  ];
}

const machine = ({ swarm }: Scene, name = '') =>
  snapshotOf(swarm).machines.find((each) => each.name === name);
const spec = ({ swarm }: Scene, name = '') => swarm.state()?.findByName('service', name)?.spec;
const networks = (scene: Scene, name = '') =>
  spec(scene, name)?.task.networks.map(({ target }) => target) ?? [];
const hasWords = (line: string, words = '') => words.split(' ').every((word) => line.includes(word));

/** Whether the learner has typed a command with the words `added` and without `missing`, which the step has. */
function hasTyped({ typed, player }: Scene, name = '', added = '', missing = ''): boolean {
  const isMeant = linesOf(player.section).some(({ text }) => text.includes(name) && hasWords(text, missing));
  const lacks = (line: string) =>
    missing === '' || !missing.split(' ').some((word) => line.split(' ').includes(word));
  return isMeant && typed.some((line) => line.startsWith(name) && hasWords(line, added) && lacks(line));
}

/** What must be true if a reason contains these words. */
const claims: readonly (readonly [RegExp, (scene: Scene, ...names: string[]) => boolean])[] = [
  [/(\w+\d) is back/g, (scene, name) => machine(scene, name)?.status === 'ready'],
  [/(\w+\d) is (?:still )?cut off/g, (scene, name) => machine(scene, name)?.isCut === true],
  [/(\w+\d) is (?:still )?(?:off|down)\b/g, (scene, name) => machine(scene, name)?.isConnected === false],
  [/(\w+\d) is drained/g, (scene, name) => machine(scene, name)?.availability === 'drain'],
  [/(\w+\d) is not active/g, (scene, name) => machine(scene, name)?.availability !== 'active'],
  [/(\w+\d) is demoted/g, (scene, name) => machine(scene, name)?.role === 'worker'],
  [/(\w+\d) has dropped out/g, ({ swarm }, name = '') => swarm.memoryOf(name)?.identity === undefined],
  [/There is no service called (\w+)/g, (scene, name) => spec(scene, name) === undefined],
  [
    /(\w+) (?:and|no longer shares a network with) (\w+)(?: share no network|, which it still needs)/g,
    (scene, one, other) =>
      spec(scene, other) !== undefined &&
      !networks(scene, one).some((id) => networks(scene, other).includes(id)),
  ],
  [
    /(\w+) is scaled to fewer than the (\d+)/g,
    (scene, name, count) => {
      const mode = spec(scene, name)?.mode;
      return mode?.kind === 'replicated' && mode.replicas < Number(count);
    },
  ],
  [
    /no service publishes (\d+)/g,
    ({ swarm }, port) =>
      !swarm
        .state()
        ?.list('service')
        .some(({ endpoint }) => endpoint?.ports.some(({ publishedPort }) => `${publishedPort}` === port)),
  ],
  [/You ran (.+?) without (.+?)\.(?: |$)/g, (scene, name, missing) => hasTyped(scene, name, '', missing)],
  [/You ran ([a-z ]+?) with (.+?) instead of (.+?)\.(?: |$)/g, hasTyped],
  [/You added (.+?) to ([a-z ]+)\./g, (scene, added, name) => hasTyped(scene, name, added)],
  [/You also ran (.+?)\.(?: |$)/g, ({ typed }, line = '') => typed.includes(line)],
];

function falseInReason(reason: Reason, scene: Scene): readonly string[] {
  const { swarm, unmet, session, player } = scene;
  const text = plainText(reasonText(reason, 'en'));
  const falseWords = claims.flatMap(([pattern, isTrue]) =>
    [...text.matchAll(pattern)].flatMap(([claim, ...names]) => unless(isTrue(scene, ...names), claim)),
  );
  switch (reason.kind) {
    case 'mistake':
      player.sandbox.refresh();
      player.sandbox.pass(swarm.world.now - player.sandbox.now);
      return [...falseWords, ...unless(player.sandbox.condition(reason.mistake.text).succeeded, text)];
    case 'difference':
      return falseWords;
    case 'request': {
      const at = reason.explanation.chain.at(-1)?.at ?? 0;
      const isOfFinding = at >= session.swarm.world.now && at <= swarm.world.now;
      return [...falseWords, ...unless(isOfFinding, `this request is that of the finding: ${text}`)];
    }
    case 'cause': {
      // The copy of this check still has the tasks that the lesson has killed in its own.
      if (unmet.isAfterRestart) return [];
      const [{ cause }, findings] = [reason, new Findings()];
      checkCause(findings, cause, [snapshotOf(swarm, 'service' in cause ? cause.service.spec.name : '')]);
      return [...falseWords, ...findings.falseClaims.map((claim) => `${claim}: ${text}`)];
    }
  }
}

/** A dead end is not among them: only going on in the learner's own world can check it. */
export function falseClaimsIn({ unmet, reasons }: Feedback, learner: Learner): readonly string[] {
  const present = learner.session.swarm;
  const swarm = present.at(present.world.fork());
  swarm.world.runUntil(unmet.trace?.endedAt ?? present.world.now);
  const scene = { ...learner, unmet, swarm };
  return [...falseInUnmet(scene), ...reasons.flatMap((reason) => falseInReason(reason, scene))];
}
