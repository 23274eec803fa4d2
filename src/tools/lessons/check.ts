// Checks a lesson by playing it with several seeds. A seed also chooses the cause of an exercise's breakage.

import { type Lesson, whatIfsOf } from './lesson.ts';
import type { Problem } from './lint.ts';
import { Playthrough, type Reporter } from './playthrough.ts';
import { type Finding, openDesk, playClumsily } from './student.ts';
import { causeOf, causesOf, variantOf } from './variant.ts';

/** Plays every step and what-if branch with each seed. Each line is reported once, with the seeds that fail. */
export async function playProblems(lesson: Lesson, seeds: readonly string[]): Promise<Problem[]> {
  const failures = new Map<number, { readonly message: string; readonly seeds: Set<string> }>();
  const warnings: Problem[] = [];
  const firstAnswers = new Map<number, { readonly choice: number; readonly seed: string }>();
  /** The lines of the wrong repairs that have been tried. Each is tried once. */
  const tried = new Set<number>();
  for (const seed of seeds) {
    const report: Reporter = {
      onProblem: (line, message) => {
        const failure = failures.get(line) ?? { message, seeds: new Set() };
        failures.set(line, failure);
        failure.seeds.add(seed);
      },
      onAnswer: (line, choice) => {
        const first = firstAnswers.get(line) ?? { choice, seed };
        firstAnswers.set(line, first);
        if (first.choice === choice) return;
        report.onProblem(
          line,
          `choice ${choice + 1} is right, but with seed ${first.seed} it is choice ${first.choice + 1}`,
        );
      },
      onWarnings: (found) => warnings.push(...(seed === seeds[0] ? found : [])),
    };
    const main = new Playthrough(lesson, seed, report);
    if (!(await main.play({ step: 0 }, []))) continue;
    for (const [step, { wrongRepairs }] of variantOf(lesson, seed).steps.entries())
      for (const repair of wrongRepairs.filter(({ line }) => !tried.has(line))) {
        await new Playthrough(lesson, seed, report).tryWrongRepair(repair, { step }, main.endTimes);
        tried.add(repair.line);
      }
    for (const { position } of whatIfsOf(lesson))
      await new Playthrough(lesson, seed, report).play(position, main.endTimes);
  }
  const problems = [...failures].map(([line, { message, seeds: failed }]) => {
    const others = failed.size > 1 ? `; ${failed.size} of ${seeds.length} seeds fail` : '';
    return { line, message: `${message} (seed ${[...failed][0]}${others})` };
  });
  return [...problems, ...warnings, ...unplayedCauses(lesson, seeds)];
}

/** A play with slips (student.ts) takes several times as long as the lesson, so it uses only the first seeds. */
const maxStudentSeeds = 3;

/** Lets a simulated student play with slips. The lesson must have passed `playProblems`. Each line is reported once. */
export async function slipProblems(lesson: Lesson, seeds: readonly string[]): Promise<Problem[]> {
  const problems = new Map<number, Problem>();
  for (const seed of seeds.slice(0, maxStudentSeeds)) {
    const { findings } = await playClumsily((step) => openDesk(lesson, seed, step), seed);
    for (const finding of findings) {
      const problem = problemOf(finding, lesson.steps[finding.step]?.line ?? 1);
      if (problem !== undefined && !problems.has(problem.line))
        problems.set(problem.line, { ...problem, message: `${problem.message} (seed ${seed})` });
    }
  }
  return [...problems.values()];
}

/** @param line the step's line in the lesson file */
function problemOf(finding: Finding, line: number): Problem | undefined {
  if (finding.kind === 'explained') return undefined;
  const step = `step ${finding.step + 1}`;
  const slips = finding.slips.map(({ typed, step: at }) => `\`${typed}\` in step ${at + 1}`).join(' and ');
  const cause = slips === '' ? 'when they are typed one at a time' : `after a student has corrected ${slips}`;
  if (finding.kind === 'restart') {
    const message = `${step} demands a restart after \`${finding.after}\`, although its commands finish it ${cause}; keep in \`sh always\` only the conditions that stay false`;
    return { line, message };
  }
  const refusal = `${step} refuses its right commands ${cause}`;
  const explain = 'or name the harm in an `sh mistake` block of the step with the slip';
  const unmet = finding.feedback?.unmet;
  if (unmet === undefined)
    return {
      line,
      message: `${refusal}: its question has another answer; make the choices hold in that state`,
    };
  const where = unmet.laterStep === undefined ? '' : ` in step ${unmet.laterStep + 1}`;
  return {
    line: unmet.expected.line,
    message: `${refusal}: this line then fails${where}; let it accept that state, count events only from \`$STEP_START\`, ${explain}`,
  };
}

function unplayedCauses(lesson: Lesson, seeds: readonly string[]): Problem[] {
  const causes = causesOf(lesson);
  const played = new Set(seeds.map((seed) => causeOf(lesson, seed)));
  const message = `this cause was not checked; the seeds 1..${causes.length} cover every cause`;
  return causes.flatMap((cause) =>
    played.has(cause) || seeds.length === 0 ? [] : [{ line: cause.line, message, isWarning: true }],
  );
}
