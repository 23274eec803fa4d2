// Audits the suggestions that `lab explain web` prints, once during the incident and once at its end. If web
// has data, that text and the one of a bare `lab explain` must mention each start without it.

import { checkAdvice, occasionOf, type Repair, repairIn } from '../checks/advice.ts';
import { checkMentions } from '../checks/mentions.ts';
import type { Audit } from '../checks/phases.ts';
import { hasData, lastSecond, stepsBegin } from '../incident.ts';
import { pollProgram, repeatText } from '../program.ts';
import { waitLine } from '../script.ts';

const separator = '=====';
const forecastSeconds = 180;

/** @returns the suggestions, each with a script that follows it */
export async function auditAdvice({ incident, findings }: Audit): Promise<string> {
  const said: string[] = [];
  for (const at of [incident.asked, lastSecond]) {
    const occasion = occasionOf(incident, at);
    let printed = '';
    const out = (text: string) => {
      printed += text;
    };
    const more = hasData(incident)
      ? [`echo ${separator}`, 'lab explain', waitLine(at + forecastSeconds)]
      : [];
    const text = [occasion.text, `echo ${separator}`, 'lab explain web', ...more].join('\n');
    const { checked, snapshots } = await pollProgram({ ...occasion, text }, { out });
    const unanswered = checked.failed.find(({ words }) => words[1] === 'explain');
    if (unanswered !== undefined) throw new Error(unanswered.message);
    const [, ofWeb = '', ofAll = ''] = printed.split(`${separator}\n`);
    if (ofWeb === '') throw new Error(checked.broken?.found ?? 'the explanation is empty');
    const falseBefore = findings.falseClaims.length;
    checkMentions(findings, 'an explanation or its forecast', ofWeb, snapshots);
    checkMentions(findings, 'a bare explanation', ofAll, snapshots, stepsBegin + at, true);
    if (findings.falseClaims.length > falseBefore) said.push(ofWeb, ofAll, repeatText({ ...occasion, text }));
    const [advice = ''] = /^You can: .*/ms.exec(ofWeb) ?? [];
    const lines = advice.split('\n').filter(Boolean);
    // A command is indented below its sentence.
    const isCommand = (line = '') => line.startsWith('  ');
    for (const [i, line] of lines.entries())
      if (!isCommand(line) && !isCommand(lines[i + 1])) findings.count('suggestion without a command');
    const commands = lines.flatMap<string | Repair>((line) =>
      isCommand(line) ? line.trim() : repairIn(line.replace('You can: ', ''), advice),
    );
    said.push(advice, await checkAdvice(findings, occasion, commands));
  }
  return said.filter(Boolean).join('\n');
}
