// Checks the claims in a lesson's feedback against the learner's world, in a new copy of it.

import type { Session } from '../../../src/lab/session/session.ts';
import { minute } from '../../../src/simulation/model/duration.ts';
import type { Feedback, Unmet } from '../../../src/tools/lessons/grader.ts';
import type { LessonPlayer } from '../../../src/tools/lessons/player.ts';
import type { Reason } from '../../../src/tools/lessons/reason.ts';
import { checkCause } from '../../audit/checks/causes.ts';
import { Findings } from '../../audit/findings.ts';
import { snapshotOf } from '../../audit/polling.ts';

interface Scene {
  readonly player: LessonPlayer;
  readonly session: Session;
  readonly unmet: Unmet;
}

function tryNow({ player: { sandbox } }: Scene, condition: string) {
  sandbox.refresh();
  return sandbox.condition(condition);
}

const unless = (isTrue: boolean, claim: string): readonly string[] => (isTrue ? [] : [claim]);

function falseInUnmet(scene: Scene): readonly string[] {
  const { expected, found, isInvalid, isLater, isAfterRestart, damage, commandError, laterStep } =
    scene.unmet;
  // These describe an earlier command, or compare with the start of the step. Other tests stage each of them.
  if (damage !== undefined || commandError !== undefined || scene.player.section.until.length === 0)
    return [];
  // An earlier condition may take time, and prepare the world for a later one.
  const { sandbox, section } = scene.player;
  sandbox.refresh();
  const results = section.until.map(({ text }) => ({ text, ...sandbox.condition(text) }));
  const failed = results.find(({ succeeded }) => !succeeded);
  if (isLater || isAfterRestart || laterStep !== undefined)
    return unless(failed === undefined, 'the goal holds now');
  return [
    ...unless(!isInvalid, `the lesson has a mistake in ${expected.text}`),
    ...unless(failed?.text === expected.text, `${expected.text} is the first condition that fails`),
    ...unless(failed?.error === '' || failed?.error === found, `it has found ${found}`),
  ];
}

function falseInReason(reason: Reason, scene: Scene): readonly string[] {
  switch (reason.kind) {
    case 'mistake': {
      const { sandbox } = scene.player;
      sandbox.refresh();
      sandbox.pass(2 * minute);
      return unless(sandbox.condition(reason.mistake.text).succeeded, `${reason.mistake.comment}`);
    }
    case 'difference':
      return unless(scene.unmet.laterStep !== undefined, 'the commands have spoiled a later step');
    case 'request':
      return unless(tryNow(scene, scene.unmet.expected.text).hasRequested, 'the condition sends a request');
    case 'cause': {
      const [{ cause }, findings] = [reason, new Findings()];
      checkCause(findings, cause, [
        snapshotOf(scene.session.swarm, 'service' in cause ? cause.service.spec.name : ''),
      ]);
      return findings.falseClaims;
    }
  }
}

/** A dead end is not among them: only going on in the learner's own world can check it. */
export function falseClaimsIn(
  { unmet, reason }: Feedback,
  player: LessonPlayer,
  session: Session,
): readonly string[] {
  const scene = { player, session, unmet };
  return [...falseInUnmet(scene), ...(reason ? falseInReason(reason, scene) : [])];
}
