// Audits the fixes and the advice that `run` and `campaign` print for an incident.

import { dirname } from 'node:path';
import { scheduleText } from '../../../src/lab/session/faults/schedule.ts';
import { second } from '../../../src/simulation/model/duration.ts';
import { inProcess, inProcessWith } from '../../apps/cli/in-process.ts';
import { rowsIn } from '../../pairs/apply-fix.ts';
import { checkAdvice, occasionOf, type Repair, repairIn } from '../checks/advice.ts';
import { checkFixes, entriesOf, type FailedTest } from '../checks/fixes.ts';
import { checkMentions } from '../checks/mentions.ts';
import type { Findings } from '../findings.ts';
import { hasData, type Incident, lastSecond, stepsBegin } from '../incident.ts';
import { onFile } from '../on-file.ts';
import { fileNames, type Program, pollProgram, runProgram, withRepeatRow } from '../program.ts';
import { scenarioSource, scheduleOf, shellSource } from '../script.ts';

interface CommandTest extends FailedTest {
  readonly argumentsOf: (seed: number, minSeeds?: number) => readonly string[];
}

export function runOf(whole: Incident): CommandTest {
  const incident = whole.moment ? upTo(whole, whole.moment.at) : whole;
  const program = programOf(incident, lastSecond);
  const [file, faults] = [fileNames[program.language], scheduleText(program.schedule)];
  return testOf(incident, program, (seed) => ['run', file, '--seed', `${seed}`, '--faults', faults]);
}

/** A campaign chooses the faults itself. */
export function campaignOn({ moment: _, ...incident }: Incident): CommandTest {
  const calm = { ...incident, steps: [] };
  const flags = '--processes 1 --fault-kinds crash --concurrent 1 --rounds 1'.split(' ');
  return testOf(calm, programOf(calm, 0), (seed, minSeeds = 1) => [
    ...['campaign', fileNames.ts, '--seeds', `${seed}..${seed + minSeeds - 1}`],
    ...flags,
  ]);
}

/** A test with a check at one moment has none of the later faults and commands. */
function upTo(incident: Incident, at: number): Incident {
  const steps = incident.steps
    .filter((step) => !('fault' in step) || step.fault.start < at * second)
    .map((step) => ('fault' in step ? step : { commands: step.commands.filter(([time]) => time < at) }));
  return { ...incident, steps };
}

function programOf(incident: Incident, until: number): Program {
  const { seed, moment } = incident;
  const run = { seed, schedule: scheduleOf(incident) };
  if (moment?.waits) return { ...run, language: 'sh', text: shellSource(incident, moment.at, moment) };
  const source = scenarioSource(
    incident,
    moment ? { until: moment.at } : { observer: 'property', until },
    moment,
  );
  return { ...run, language: 'ts', text: `export default ${source};` };
}

function testOf(incident: Incident, program: Program, argumentsOf: CommandTest['argumentsOf']): CommandTest {
  return {
    incident,
    program,
    argumentsOf,
    verdictOf: async (text, seed, minSeeds) => {
      const words = argumentsOf(seed, minSeeds);
      const brief = words.includes('campaign') ? ['--json', '--bail'] : ['--json'];
      const { code, out } = await onFile(fileNames[program.language], text, (file) =>
        inProcess([...words, ...brief], dirname(file)),
      );
      return code === 0 ? 'held' : /violated|expected web/.test(out) ? 'violated' : 'not tested';
    },
  };
}

/**
 * Runs the commands of each row `advice` at the moment of its failure.
 * @returns scripts that repeat that
 */
export async function checkAdviceRows(findings: Findings, test: FailedTest, report: string) {
  const scripts: string[] = [];
  for (const entry of entriesOf(report))
    for (const advice of rowsIn(entry, 'advice')) {
      const commands = advice
        .split(/(?<=\.) (?=[A-Z])/)
        .flatMap<string | Repair>(
          (sentence) =>
            /(?<=\()(?:docker|lab|ssh) .*(?=\)\.$)/.exec(sentence)?.[0] ?? repairIn(sentence, advice),
        );
      if (commands.every((each) => typeof each !== 'string')) {
        findings.count('suggestion without a command');
        continue;
      }
      const program = withRepeatRow(test.program, entry);
      const { broken } = await runProgram(program, { keepsGoing: false, hasStory: false });
      if (broken === undefined) throw new Error('the run of the report does not fail again');
      const occasion = occasionOf(test.incident, broken.at / second - stepsBegin, program);
      scripts.push(await checkAdvice(findings, occasion, commands));
    }
  return scripts;
}

/** @returns the report, and a program that repeats it; empty if the test passes */
export async function auditFix(findings: Findings, test: CommandTest): Promise<string> {
  const { language, text, seed } = test.program;
  const words = test.argumentsOf(Number(seed));
  const { code, out, err } = await onFile(fileNames[language], text, (file) =>
    inProcessWith('fix')(words, dirname(file)),
  );
  const report = out + err;
  if (words[0] === 'run' && hasData(test.incident) && !report.includes('the faults were not tested')) {
    const { snapshots } = await pollProgram(test.program, { keepsGoing: false });
    checkMentions(findings, code === 0 ? 'a pass' : 'a report', report, snapshots, undefined, code === 0);
  }
  if (code === 0 && findings.falseClaims.length === 0) return '';
  await checkFixes(findings, test, report);
  const scripts = await checkAdviceRows(findings, test, report);
  const line = words.map((word) => (word.includes(' ') ? `'${word}'` : word)).join(' ');
  return [report, `${language === 'sh' ? '#' : '//'} swarmlab ${line}`, text, ...scripts].join('\n');
}
