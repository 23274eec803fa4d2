// Audits the suggestions that `lab explain web` prints, once during the incident and once at its end.

import { checkAdvice, occasionOf } from '../checks/advice.ts';
import type { Audit } from '../checks/phases.ts';
import { lastSecond } from '../incident.ts';
import { runProgram } from '../program.ts';

/** @returns the suggestions, each with a script that follows it */
export async function auditAdvice({ incident, findings }: Audit): Promise<string> {
  const said: string[] = [];
  for (const at of [incident.asked, lastSecond]) {
    const occasion = occasionOf(incident, at);
    let printed = '';
    const out = (text: string) => {
      printed += text;
    };
    const { failed } = await runProgram({ ...occasion, text: `${occasion.text}\nlab explain web` }, { out });
    const unanswered = failed.find(({ words }) => words[1] === 'explain');
    if (unanswered !== undefined) throw new Error(unanswered.message);
    const [advice = ''] = /^You can: .*/ms.exec(printed) ?? [];
    const lines = advice.split('\n').filter(Boolean);
    // A command is indented below its sentence.
    const isCommand = (line = '') => line.startsWith('  ');
    for (const [i, line] of lines.entries())
      if (!isCommand(line) && !isCommand(lines[i + 1])) findings.count('suggestion without a command');
    const commands = lines.filter(isCommand).map((line) => line.trim());
    said.push(advice, await checkAdvice(findings, occasion, commands));
  }
  return said.filter(Boolean).join('\n');
}
