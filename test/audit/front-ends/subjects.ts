// Audits what `lab explain` says about every subject at the end of a history.
//
// The links of a chain are not checked here, and neither are statements that have no row in checks/subjects.ts.
// test/lab/explain/ checks those. Advice is followed only up to the first command that needs a shell.

import { english } from '../../../src/lab/explain/catalogue/english.ts';
import { render } from '../../../src/lab/explain/catalogue/message.ts';
import { type Draft, localize } from '../../../src/lab/explain/draft.ts';
import { draftExplanation } from '../../../src/lab/explain/explain.ts';
import { RunRecord } from '../../../src/lab/explain/record.ts';
import { explanationText } from '../../../src/lab/explain/text.ts';
import { withSubstitution } from '../../support/substitution.ts';
import { checkForecast, messagesIn } from '../checks/forecast.ts';
import { checkLine, isDegraded, micros, viewOf } from '../checks/subjects.ts';
import type { Findings } from '../findings.ts';
import { type History, historyFile } from '../history.ts';
import { type Truth, truthOf } from '../truth.ts';

/** Follows the advice in a clone. Docker must accept each command. */
function checkAdvice(findings: Findings, { lab }: Truth, { youCan = [] }: Draft): void {
  const copy = lab.clone();
  for (const { text, command: printed, host } of youCan) {
    const command = printed && withSubstitution(copy, printed);
    const machines = render(text, english).match(/\w+\d/g) ?? [];
    if (text.id === 'restartHosts') copy.restart(...machines);
    else if (text.id === 'resumeHosts') copy.resume(...machines);
    else if (text.id === 'repairNetwork') copy.heal();
    // The rest may depend on a step that needs a shell or a person.
    else if (command === undefined || /[$|<]/.test(command)) return;
    for (const line of command?.split(' && ') ?? []) {
      const [, program, rest = ''] = /^(\w+) (.*)/.exec(line) ?? [];
      const operator = copy.at(host ?? copy.leader() ?? copy.managers()[0] ?? 'manager1');
      const detached = rest.replace(/^service (update|rollback|scale)/, '$& -d');
      const [, added] = /^lab node add (\w+)$/.exec(line) ?? [];
      const refusal = copy.rejection(() => {
        if (added !== undefined) copy.addMachine(added, { role: 'worker' });
        else if (program === 'sleep') copy.wait(`${rest}s`);
        else operator.docker(detached);
      });
      findings.check('advice for a history', refusal === undefined, `"${line}" is refused: ${refusal}`);
    }
  }
}

/** @returns the explanations that have a false claim, and a script that repeats the history */
export async function auditSubjects(findings: Findings, history: History): Promise<string> {
  const truth = truthOf(history);
  const record = RunRecord.of(truth.world);
  const said: string[] = [];
  const followed = new Set<string>();
  const request = truth.reply ? ['request'] : [];
  for (const subject of [
    '',
    'leader',
    ...truth.hosts,
    'web',
    'db',
    'mon',
    'web.1',
    'db.1',
    '8080',
    ...request,
  ]) {
    const known = findings.falseClaims.length;
    const draft = draftExplanation(record, subject);
    // The swarm and a port are explained by way of another subject.
    const about = draft.subject === '8080' ? 'web' : draft.subject;
    // The lists of docker show the swarm 50 ms later. The check of the forecast covers a change within that time.
    const isChanging = messagesIn(draft.next).some(
      ({ id, args }) => id === 'inTime' && micros(args[0]) < 60_000,
    );
    if (!isChanging && !(about === 'leader' && truth.isGroupChanging()))
      checkLine(findings, truth, about, draft.line);
    if (draft.next) checkForecast(findings, draft.next, truth.future(), viewOf(about));
    if (isDegraded(truth, subject)) findings.check('degraded', !draft.isWell, `"${subject}" is called well`);
    const advice = JSON.stringify(draft.youCan);
    if (!followed.has(advice)) checkAdvice(findings, truth, draft);
    followed.add(advice);
    if (findings.falseClaims.length > known)
      said.push(`lab explain ${subject}\n${explanationText(localize(draft, english))}`);
  }
  return [...said, historyFile(history)].join('\n');
}
