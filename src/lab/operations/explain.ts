// Implements `lab explain`. It explains a subject, such as a task, a node or a service, from the recorded
// history of the run, and adds what the running commands are waiting for.

import { type Catalogue, english } from '../explain/catalogue/english.ts';
import { explainIn } from '../explain/explain.ts';
import type { Explanation } from '../explain/explanation.ts';
import { RunRecord } from '../explain/record.ts';
import type { Session } from '../session/session.ts';
import { waitingTexts } from '../session/waiting.ts';

/**
 * @param subject if empty, the service that the first waiting command waits for, if there is such a command
 * @throws ScenarioFailure if the run has no such subject
 */
export function explainSession(
  session: Session,
  subject: string,
  catalogue: Catalogue = english,
): Explanation {
  const [first] = session.commands.waiting;
  const asked = subject.trim() || (first?.service ?? '');
  const explanation = explainIn(RunRecord.kept(session.swarm.world), asked, catalogue);
  const waits = waitingTexts(session, catalogue, subject.trim());
  return waits.length === 0 ? explanation : { ...explanation, waits: catalogue.sentences(waits) };
}
