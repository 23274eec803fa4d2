// Builds the report of a stack check for the web page. It has the same wording as `swarmlab check`, and gives
// each fix as a set of changed files.

import { ScenarioFailure } from '../../../lab/base/failure.ts';
import { groupsOf } from '../../../lab/base/groups.ts';
import { type NodeLabel, openStack, sourcesOf } from '../../../tools/project/load/stack-file.ts';
import { type Project, stackFilesOf } from '../../../tools/project/project.ts';
import { withEntries } from '../../../tools/stack-check/acceptance.ts';
import type { Catalogue } from '../../../tools/stack-check/catalogue/english.ts';
import type { Finding } from '../../../tools/stack-check/finding.ts';
import { findingReplay, isPlayable } from '../../../tools/stack-check/grid/replay.ts';
import { fixedFiles, promoted } from '../../../tools/stack-check/remedies/apply.ts';
import type { ResultWithFixes, StackRemedy } from '../../../tools/stack-check/remedies/fixed-result.ts';
import { headline, sections } from '../../../tools/stack-check/report/content.ts';
import { unifiedDiff } from '../../../tools/stack-check/report/diff.ts';
import { causeRows, findingRows } from '../../../tools/stack-check/report/finding-rows.ts';
import { questionsOf } from '../../../tools/stack-check/report/questions.ts';
import { stackReport } from '../../../tools/stack-check/report/report.ts';
import { type StackResult, verdictOf } from '../../../tools/stack-check/result.ts';
import type { CheckForm, CheckReport, FileFix, ReportedFinding } from '../check-protocol.ts';

/** What a report is made from, besides the result. */
export interface ReportContext {
  readonly project: Project;
  /** Whether one stack file is checked, and not a folder. */
  readonly isOneFile: boolean;
  readonly t: Catalogue;
}

/** Builds the report that is shown before the search for fixes has ended. */
export function reportOf(result: StackResult, context: ReportContext): CheckReport {
  const { t } = context;
  const { tried, managers, workers } = result;
  return {
    verdict: verdictOf(result),
    headline: [headline(result, t)[0], t.simulated(tried, managers, workers)],
    addresses: stackReport(result, { file: '' }, t).addresses?.short ?? [],
    form: formOf(result, context),
    findings: result.findings.map((finding) => ({
      ...findingSummary(finding),
      rows: causeRows(finding, t),
    })),
    sections: sections(result, t),
  };
}

function formOf(result: StackResult, { project, isOneFile, t }: ReportContext): CheckForm {
  const { managers, workers, stack } = result;
  const unset = [
    ...stackFilesOf(project).flatMap((file) => openStack(file).unset),
    ...(project.skipped ?? []).flatMap((each) => (each.unset ?? []).map((name) => ({ name }))),
  ];
  return {
    managers,
    workers,
    ...(isOneFile && { name: stack }),
    questions: questionsOf(result, t).map(({ topic, text, answers }) => ({ topic, text, answers })),
    unset: groupsOf(unset, ({ name }) => name).map(([first]) => first),
  };
}

export function reportWithFixes(result: ResultWithFixes, context: ReportContext): CheckReport {
  const { project } = context;
  // Replace the advice about `--name`, because the page has a field for the name.
  const t = { ...context.t, ifOtherName: context.t.assumedName };
  const fixField = (fixes: readonly StackRemedy[]): { readonly fix?: FileFix } => {
    const fix = fileFix(fixes, result, project);
    return fix === undefined ? {} : { fix };
  };
  return {
    ...reportOf(result, context),
    findings: result.findings.map((finding) => ({
      ...findingSummary(finding),
      rows: findingRows(finding, result, project.stacks[0]?.path ?? '', t),
      ...fixField(finding.fix ? [finding.fix] : []),
    })),
    ...fixField(result.allFixes ?? []),
  };
}

function findingSummary(finding: Finding): Omit<ReportedFinding, 'rows'> {
  const { name, severity, breaks } = finding;
  return { name, severity, breaks, ...(isPlayable(finding) && { replay: findingReplay(finding) }) };
}

/**
 * Returns the files that `fixes` change. The settings change too if a fix promotes workers to managers.
 * Undefined if the fixes change no file, or cannot be applied without the fixes of other findings.
 */
function fileFix(
  fixes: readonly StackRemedy[],
  { managers, workers }: StackResult,
  project: Project,
): FileFix | undefined {
  const stacks = stackFilesOf(project);
  const [settings, settingsPath] = project.settings;
  const size = promoted({ managers, workers }, fixes);
  const sizeEntries = (['managers', 'workers'] as const).map((key) => ({ at: [key], value: size[key] ?? 0 }));
  // The new text of each stack file and then of the settings, in the same order as in `edits`.
  let fixedTexts: readonly string[];
  try {
    fixedTexts = [
      ...fixedFiles(stacks, fixes)
        .flatMap(sourcesOf)
        .map(({ text }) => text),
      size.managers === managers ? settings : withEntries(settings, sizeEntries),
    ];
  } catch (error) {
    if (error instanceof ScenarioFailure) return undefined;
    throw error;
  }
  const edits = [...stacks.flatMap(sourcesOf), { path: settingsPath, text: settings }]
    .map(({ path = '', text }, i) => ({ name: path, before: text, text: fixedTexts[i] ?? text }))
    .filter(({ before, text }) => before !== text);
  if (edits.length === 0) return undefined;
  return {
    files: edits.map(({ name, text }) => ({ name, text })),
    diff: edits.map(({ name, before, text }) => unifiedDiff(name, before, text)).join(''),
    commands: [...new Set(fixes.flatMap(({ commands }) => commands))],
    labels: fixes.flatMap(({ label }): readonly NodeLabel[] =>
      label ? [[label.machine, `${label.key}=yes`, 'fix']] : [],
    ),
  };
}
